package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With three copies, no request fails when a worker that leads no group is killed. */
class DeadFollowerIT {
  @Test
  void nobodyNoticesThatAFollowerDied(@TempDir Path directory) throws IOException {
    Scenario.playWithOneGroup(
        directory,
        test -> {
          int follower =
              IntStream.range(0, 3)
                  .filter(worker -> test.roles(worker).equals(Set.of("follower")))
                  .findFirst()
                  .orElseThrow();

          test.kill(follower);
          assertServesForAWhile(test, "without");
          test.start(follower);
          assertServesForAWhile(test, "with");
        });
  }

  /** For longer than the master takes to count a worker as down. */
  private static void assertServesForAWhile(Scenario test, String folder) {
    for (int number = 0; number < 40; number++) {
      String key = folder + "/" + number;
      String value = number % 10 == 0 ? Scenario.LARGE : key;
      assertThat(test.client().put(test.cluster().master(), key, value).status()).isEqualTo(201);
      assertThat(test.ask("GET", "/kv/" + key).text().equals(value)).as(key).isTrue();
      test.pause(Duration.ofMillis(400));
    }
  }
}
