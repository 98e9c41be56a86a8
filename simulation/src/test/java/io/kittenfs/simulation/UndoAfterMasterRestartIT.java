package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deleted values are kept while a master that has restarted waits for the reports of workers. */
class UndoAfterMasterRestartIT {
  @TempDir private Path directory;

  @Test
  void aValueComesBack() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.put("key", "value");
          test.kill(0);
          test.awaitDown(0);
          test.cluster().crash(test.cluster().master(), false);
          test.cluster().master().start();
          test.pause(Duration.ofSeconds(4));

          assertThat(test.ask("DELETE", "/kv/key").status()).isEqualTo(204);

          assertThat(test.ask("POST", "/kv:undo?key=key").status()).isEqualTo(200);
          test.assertStoredOn(1);
        });
  }
}
