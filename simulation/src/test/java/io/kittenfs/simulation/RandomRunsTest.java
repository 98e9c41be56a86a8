package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Effort;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster keeps its promises under random faults. */
class RandomRunsTest {
  @TempDir private Path directory;

  /** {@code tests/simulate.sh} runs more seeds, and each of them faster. */
  @Test
  void nothingIsLostOrStale() throws IOException {
    int seeds = Effort.times(1);
    ManyRuns runs = ManyRuns.run(directory, Effort.seed(), seeds);

    assertThat(runs.failures()).isEmpty();
    assertThat(runs.carriedOut()).isGreaterThan(100L * seeds);
  }
}
