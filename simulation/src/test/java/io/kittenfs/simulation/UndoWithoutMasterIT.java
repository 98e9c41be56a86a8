package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker that restarts while the master is down still keeps deleted values. */
class UndoWithoutMasterIT {
  @TempDir private Path directory;

  @Test
  void aValueComesBack() throws IOException {
    Scenario.play(
        directory,
        1,
        1,
        test -> {
          test.put("key", "value");
          test.cluster().crash(test.cluster().master(), false);
          test.kill(0);
          test.start(0);
          test.assertStoredOn(0);

          SimulatedClient client = test.cluster().client();
          assertThat(client.ask(test.worker(0), "DELETE", "/kv/key").status()).isEqualTo(204);
          assertThat(client.ask(test.worker(0), "POST", "/kv:undo?key=key").status())
              .isEqualTo(200);
          test.assertStoredOn(0);
        });
  }
}
