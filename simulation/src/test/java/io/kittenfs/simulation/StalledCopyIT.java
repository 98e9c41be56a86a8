package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that reports to the master, but receives nothing from its leader. */
class StalledCopyIT {
  @TempDir private Path directory;

  private static void stall(Scenario test, Duration length) {
    test.fill("first");
    for (int other = 1; other < 3; other++) {

      test.cluster().network().partition(test.worker(0), test.worker(other), length);
    }
    test.put("later", "value");
    test.await("the problem", () -> test.problems().contains("copies-stalled"));
    assertThat(test.ask("GET", "/groups").text()).contains("makes no progress");
  }

  @Test
  void isNamedAndBeginsAgain() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          stall(test, Duration.ofSeconds(70));
          test.await("its removal", () -> test.members().contains(Set.of(1, 2)));
          test.awaitMembers(0, 1, 2);
          test.awaitRest();
          test.await("the end of the partition", () -> test.problems().isEmpty());
          test.kill(1);
          test.assertStoredOn(0);
        });
  }
}
