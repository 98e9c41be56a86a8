package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bucket rm} names the tokens that would open a new bucket of the same name. */
class RemainingTokensTest {
  private static String token(OneMachine machine, String name, String prefix) {
    Map<String, ?> wanted =
        Map.of("name", name, "rights", List.of("read", "write"), "prefixes", List.of(prefix));
    return machine.send("POST", "/tokens", WireJson.text(wanted)).json().path("token").asText();
  }

  private static String createAndDelete(OneMachine machine, String token) {
    Map<String, String> variables = Map.of("KITTEN_TOKEN", token);
    assertThat(machine.run(variables, "bucket", "create", "docs")).as(machine::messages).isZero();
    assertThat(machine.run(variables, "bucket", "rm", "docs")).as(machine::messages).isZero();
    return machine.messages();
  }

  @Test
  void anAdminGetsTheNamesAndAnOwnerAHint(@TempDir Path data) throws IOException {
    try (OneMachine machine = new OneMachine(data, Optional.of(GuardedRoutes.SECRET))) {
      token(machine, "neighbour", "docs-2/");
      assertThat(createAndDelete(machine, GuardedRoutes.SECRET)).isEmpty();

      String owner = token(machine, "laptop", "docs/");
      token(machine, "scanner", "docs/inbox/");
      assertThat(createAndDelete(machine, GuardedRoutes.SECRET))
          .contains("token laptop", "token scanner")
          .doesNotContain("neighbour");
      assertThat(createAndDelete(machine, owner))
          .contains("kittenfs token ls")
          .doesNotContain("scanner");
    }
  }
}
