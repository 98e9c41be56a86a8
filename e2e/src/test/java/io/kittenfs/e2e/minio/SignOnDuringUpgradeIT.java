package io.kittenfs.e2e.minio;

import static io.kittenfs.e2e.minio.SmallProvider.session;
import static io.kittenfs.e2e.minio.SmallProvider.signOn;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.access.http.GuardedRoutes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** People sign on while a machine with 1.2.0 still acts as the master. */
@EnabledOnOs(OS.LINUX)
class SignOnDuringUpgradeIT {
  private static int read(ServerProcess machine, String credentials) {
    return machine.client().send("GET", "/kv/box/missing", credentials).status();
  }

  @Test
  void bothReleasesObeyTheStoredPerson(@TempDir Path directory) throws Exception {
    try (SmallProvider provider = new SmallProvider();
        ServerProcess old =
            ServerProcess.kittenfs(
                ServerProcess.jarOf120(),
                directory.resolve("old"),
                provider.variables(
                    "KITTEN_CLUSTER_SECRET",
                    GuardedRoutes.SECRET,
                    "KITTEN_AUTO_REBALANCE",
                    "false"));
        ServerProcess upgraded =
            ServerProcess.kittenfs(
                directory.resolve("new"),
                provider.variables(
                    "KITTEN_CLUSTER_SECRET", GuardedRoutes.SECRET, "KITTEN_JOIN", old.url()))) {
      String token = provider.token("ann", "policy", "readonly", "groups", "readonly");
      String ann = session(signOn(upgraded.client(), token));
      JsonNode self = old.client().send("GET", "/whoami", ann).json();

      assertThat(self.path("rights")).map(JsonNode::asText).containsExactly("read");
      assertThat(read(upgraded, ann)).isEqualTo(404);
      assertThat(read(upgraded, session(signOn(old.client(), token)))).isEqualTo(401);
      assertThat(old.root().basic("DELETE", "/tokens/" + self.path("id").asText(), "").status())
          .isEqualTo(204);
      assertThat(List.of(read(old, ann), read(upgraded, ann))).containsOnly(401);
    }
  }
}
