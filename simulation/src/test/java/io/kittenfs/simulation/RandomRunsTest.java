package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Effort;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster keeps its promises under random faults, and a seed repeats its run. */
class RandomRunsTest {
  @TempDir private Path directory;

  private RandomRun run(long seed) throws IOException {
    Closeable logs = Journal.captureLogs();
    try (logs) {
      return new RandomRun(seed).run(directory);
    }
  }

  /** {@code scripts/simulate.sh} runs more seeds, and each of them faster. */
  @Test
  void nothingIsLostOrStale() throws IOException {
    int seeds = Effort.times(1);
    ManyRuns runs = ManyRuns.run(directory, Effort.seed(), seeds);

    assertThat(runs.failures()).isEmpty();
    assertThat(runs.carriedOut()).isGreaterThan(100L * seeds);
  }

  @Test
  @Tag("full")
  void aSeedRepeatsEveryAnswerAtTheSameNanosecond() throws IOException {
    assertThat(run(Effort.seed()).operations()).isEqualTo(run(Effort.seed()).operations());
  }

  /** With this seed, a master stops acting for a moment while it applies a lifecycle rule. */
  @Test
  @Tag("full")
  void anInterruptedSweepIsRepeated() throws IOException {
    assertThat(ManyRuns.run(directory, 149, 1).failures()).isEmpty();
  }
}
