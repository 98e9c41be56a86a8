package io.kittenfs.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Effort;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whatever happens to three members, even while they are replaced or the group ends, they stay
 * equal, their results are correct, and they continue. Each seed is a different course of events.
 * {@code -Dkittenfs.effort=100} runs a hundred times as many, {@code -Dkittenfs.seed=17} repeats a
 * reported failure.
 */
class FakeClusterTest {
  @TempDir Path directory;

  @Test
  void theMembersStayEqualAndTheirAnswersAreTrue() throws Exception {
    long[] seeds = Effort.seeds(250).toArray();
    long stored = 0;
    long reads = 0;
    long unknown = 0;
    long refusals = 0;
    long changes = 0;
    long ends = 0;
    for (long seed : seeds) {
      FakeCluster cluster = new FakeCluster(seed, new FakeFaults(), course(seed), directory);
      try {
        cluster.run();
      } catch (AssertionError | Exception e) {
        throw new AssertionError("with -Dkittenfs.seed=" + seed, e);
      }
      FakeHistory history = cluster.history();
      stored += history.stored();
      reads += history.reads();
      unknown += history.unknown();
      refusals += history.refusals();
      changes += cluster.master().changes();
      ends += history.hasEnded() ? 1 : 0;
    }
    // Otherwise the scheduler is broken, and these tests prove nothing.
    if (seeds.length > 1) {
      assertThat(stored).isGreaterThan(5L * seeds.length);
      assertThat(reads).isGreaterThan(2L * seeds.length);
      assertThat(unknown).isGreaterThan(seeds.length / 100);
      assertThat(refusals).isGreaterThan(seeds.length);
      assertThat(changes).isGreaterThan(seeds.length / 2);
      assertThat(ends).isGreaterThan(seeds.length / 50);
    }
  }

  private static FakeCluster.Course course(long seed) {
    if (seed % 4 == 0) {
      return FakeCluster.Course.CHANGING;
    }
    return seed % 8 == 1 ? FakeCluster.Course.ENDING : FakeCluster.Course.STEADY;
  }
}
