package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** One machine shows its version, and nothing that only several machines have. */
@NeedsChromium
class OneMachineTest extends WithAndWithoutSecret {

  @Test
  void withoutSlotsAndDraining() {
    page.open("overview");
    page.awaitText("All is well");
    assertThat(page.find("main").getText()).contains("Version").doesNotContain("slot", "Worker");
    page.press("Workers");
    page.awaitText("For three copies");
    // Other tests leave node-local keys in this cluster.
    assertThat(page.texts("main button"))
        .filteredOn(label -> !label.startsWith("Adopt"))
        .containsExactly("Add a machine");
  }
}
