package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Effort;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A seed repeats its run, in any directory. */
class RepeatedRunsIT {
  @TempDir private Path directory;

  private RandomRun run(String parent) throws IOException {
    Closeable logs = Journal.captureLogs();
    try (logs) {
      return new RandomRun(Effort.seed()).run(Files.createDirectory(directory.resolve(parent)));
    }
  }

  @Test
  void aSeedRepeatsEveryAnswerAtTheSameNanosecond() throws IOException {
    assertThat(run("first").operations()).isEqualTo(run("with-a-longer-name").operations());
  }
}
