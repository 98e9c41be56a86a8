package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Effort;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A seed repeats its run. */
class RepeatedRunsIT {
  @TempDir private Path directory;

  private RandomRun run(long seed) throws IOException {
    Closeable logs = Journal.captureLogs();
    try (logs) {
      return new RandomRun(seed).run(directory);
    }
  }

  @Test
  void aSeedRepeatsEveryAnswerAtTheSameNanosecond() throws IOException {
    assertThat(run(Effort.seed()).operations()).isEqualTo(run(Effort.seed()).operations());
  }
}
