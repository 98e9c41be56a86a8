package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.simulation.checks.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What nodes answer while links between them fail, and afterwards. */
class PartitionsIT {
  private static final Duration UNTIL_HEALED = Duration.ofHours(1);

  @TempDir private Path directory;

  private static String state(Scenario test, int worker) {
    return test.ask("GET", "/workers/" + worker).json().path("state").asText();
  }

  @Test
  void aWorkerWithoutItsMasterIsSuspectThenDownThenUp() throws IOException {
    Scenario.play(
        directory,
        1,
        2,
        test -> {
          test.cluster().network().partition(test.worker(1), test.cluster().master(), UNTIL_HEALED);
          test.await("a suspect worker", () -> state(test, 1).equals("suspect"));
          test.awaitDown(1);
          assertThat(state(test, 0)).isEqualTo("up");
          assertThat(test.ask(1, "GET", "/health").status()).isEqualTo(200);

          test.cluster().network().heal();
          test.await("its return", () -> state(test, 1).equals("up"));
        });
  }

  @Test
  void aWorkerNamesAnOwnerThatItCannotReach() throws IOException {
    Scenario.play(
        directory,
        1,
        2,
        test -> {
          String key = test.keyOf(1);
          test.put(key, "before");
          test.cluster().network().partition(test.worker(0), test.worker(1), UNTIL_HEALED);

          Reply refused = test.ask(0, "GET", "/kv/" + key);
          assertThat(refused.status()).isEqualTo(503);
          assertThat(refused.text()).contains("Disk 1 at " + test.worker(1).url());
          assertThat(test.ask("GET", "/kv/" + key).text()).isEqualTo("before");

          test.cluster().network().heal();
          test.pause(Duration.ofSeconds(5));
          test.assertStoredOn(0);
        });
  }

  @Test
  void aWriteWithoutAnAnswerIsUnknownAndMayBeStored() throws IOException {
    Scenario.play(
        directory,
        1,
        2,
        test -> {
          String key = test.keyOf(1);
          Duration frozen = Duration.ofSeconds(20);
          test.worker(1).process().freeze(frozen);

          assertThat(test.client().put(test.worker(0), key, "late").status()).isEqualTo(504);

          test.pause(frozen);
          assertThat(test.ask(0, "GET", "/kv/" + key).text()).isEqualTo("late");
        });
  }

  @Test
  void aLargeValueWaitsForASlowOwner() throws IOException {
    Scenario.play(
        directory,
        1,
        2,
        test -> {
          String key = test.keyOf(1);
          test.worker(1).process().freeze(Duration.ofSeconds(2));

          assertThat(test.client().put(test.worker(0), key, Scenario.LARGE).status())
              .isEqualTo(201);
        });
  }

  @Test
  void theMajorityGoesOnWithoutALeaderThatIsCutOff() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.fill("before");
          String key = test.keyOf(0);
          test.cluster().isolate(test.worker(0), UNTIL_HEALED);

          test.fill("after");

          assertThat(test.ask(0, "GET", "/kv/" + key).status()).isEqualTo(503);
          test.cluster().network().heal();
          test.awaitRest();
          test.assertStoredOn(0);
        });
  }
}
