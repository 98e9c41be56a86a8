package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three copies on disks with little room. */
class FullDisksOfCopiesIT {
  private static final int KEYS = 12;

  @TempDir private Path directory;

  private static int put(Scenario test, int key, String value) {
    return test.cluster().client().put(test.cluster().master(), "key" + key, value).status();
  }

  @Test
  void oneFullDiskRefusesNoWrite() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.worker(0).disk().resize(SimulatedDisk.MIN_FREE - 1);
          test.await(
              "other leaders",
              () -> !test.ask("GET", "/groups").json().findValuesAsText("leader").contains("0"));
          for (int key = 0; key < KEYS; key++) {
            assertThat(put(test, key, "small")).isEqualTo(201);
          }
          assertThat(test.problems()).containsExactly("disk-nearly-full");
        });
  }

  @Test
  void deletedValuesOfOtherGroupsGiveWay() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.cluster()
              .workers()
              .forEach(host -> host.disk().resize(Scenario.LARGE.length() * 3L / 2));
          for (int key = 0; key < KEYS; key++) {
            assertThat(put(test, key, Scenario.LARGE)).isEqualTo(201);
            assertThat(test.ask("DELETE", "/kv/key" + key).status()).isEqualTo(204);
            // Until the followers have applied the deletion.
            test.pause(Duration.ofSeconds(2));
          }
        });
  }
}
