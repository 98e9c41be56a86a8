package io.kittenfs.e2e.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Effort;
import io.kittenfs.fixture.MemoryScratch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster keeps its promises under random faults, and a seed repeats its run. */
class RandomRunsTest {
  @TempDir(factory = MemoryScratch.class)
  private Path directory;

  private RandomRun run(long seed) throws IOException {
    Closeable logs = Journal.captureLogs();
    try (logs) {
      return new RandomRun(seed).run(directory);
    }
  }

  /** The full tier has enough seeds to find each of the planted faults. */
  @Test
  @Tag("seeds")
  void nothingIsLostOrStale() throws IOException {
    for (long seed : Effort.seeds(3).toArray()) {
      assertThat(run(seed).carriedOut()).as("requests that were carried out").isGreaterThan(100);
    }
  }

  @Test
  @Tag("full")
  void aSeedRepeatsEveryAnswerAtTheSameNanosecond() throws IOException {
    assertThat(run(Effort.seed()).operations()).isEqualTo(run(Effort.seed()).operations());
  }
}
