package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** One machine shows its version, and nothing that only several machines have. */
@NeedsChromium
class OneMachineIT extends WithAndWithoutSecret {

  @Test
  void withoutSlotsAndDraining() {
    page.open("overview");
    page.awaitText("All is well");
    assertThat(page.find("main").getText()).contains("Version").doesNotContain("slot", "Worker");
    page.press("Disks");
    page.awaitText("For three copies, add 2 disks first.");
    page.awaitText(
        get("/workers/0").json().required("directory").asText().replaceFirst("/worker$", ""));
    assertThat(page.find("main").getText())
        .doesNotContainPattern("(?i)\\b(cluster|node|master|slot|key)s?\\b");
    // Other tests may have left node-local keys in this cluster.
    boolean hasOwnKeys = get("/workers/0").json().required("keys").asLong() > 0;
    assertThat(page.texts("main button"))
        .containsExactlyInAnyOrderElementsOf(
            hasOwnKeys ? List.of("Add a disk", "Adopt its local objects") : List.of("Add a disk"));
  }
}
