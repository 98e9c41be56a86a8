package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.simulation.checks.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clock of one of three workers is wrong, in a cluster with three copies of each value. */
class ClocksApartIT {

  @TempDir private Path directory;

  private static long skew(Reply reply) {
    return reply.json().get("clock_skew_ms").asLong();
  }

  @Test
  void leadershipLeavesItUntilItAgreesAgain() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.worker(1).setClockError(Duration.ofSeconds(-5));
          test.awaitRoles(1, "follower");
          assertThat(skew(test.ask("GET", "/workers/1"))).isLessThan(-4_000);
          assertThat(skew(test.ask(1, "GET", "/stats"))).isLessThan(-4_000);
          assertThat(skew(test.ask(0, "GET", "/stats"))).isGreaterThan(-2_000);

          test.worker(1).setClockError(Duration.ZERO);
          test.awaitRoles(1, "leader", "follower");
          assertThat(skew(test.ask("GET", "/workers/1"))).isGreaterThan(-2_000);
        });
  }

  /** The leader refuses writes until others lead. */
  @Test
  void theTimeOfOneThatIsFarAheadIsNotStored() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          String key = test.keyOf(1);
          // Keeps the master from choosing another leader before the write.
          test.cluster()
              .network()
              .partition(test.worker(1), test.cluster().master(), Duration.ofSeconds(2));
          test.worker(1).setClockError(Duration.ofMinutes(2));

          Reply refused = test.client().putAt(test.worker(1), "/local/kv/" + key, "refused");

          assertThat(refused.status()).isEqualTo(503);
          assertThat(refused.text()).contains("ahead of the median", "Nothing was stored", "NTP");
          test.awaitRoles(1, "follower");
          test.fill("after");
          Instant limit = test.worker(0).clock().instant().plusSeconds(1);
          assertThat(test.ask("GET", "/kv").json().findValuesAsText("modified_at"))
              .hasSize(25)
              .allMatch(time -> Instant.parse(time).isBefore(limit));
        });
  }
}
