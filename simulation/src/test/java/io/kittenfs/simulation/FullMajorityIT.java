package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader with room does not fill the other members, so deleting stays the way out. */
class FullMajorityIT {
  private static final long FULL = SimulatedDisk.MIN_FREE - 1;

  @TempDir private Path directory;

  private static int put(Scenario test) {
    return test.client().putAt(test.worker(2), "/kv/new", "value").status();
  }

  @Test
  void writesAreRefusedAndDeletionsAreNot() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          assertThat(test.client().putAt(test.worker(2), "/kv/old", "value").status())
              .isEqualTo(201);
          test.worker(0).disk().resize(FULL);
          test.worker(1).disk().resize(FULL);
          test.awaitRoles(2, "leader");
          test.pause(Duration.ofSeconds(5));
          assertThat(put(test)).isEqualTo(507);
          assertThat(test.ask(2, "DELETE", "/kv/old").status()).isEqualTo(204);

          test.worker(1).disk().enlarge();
          test.pause(Duration.ofSeconds(5));
          assertThat(put(test)).isEqualTo(201);
          assertThat(test.groups().findValuesAsText("leader"))
              .as("leaders, while the disk may fill again")
              .containsOnly("2");
        });
  }
}
