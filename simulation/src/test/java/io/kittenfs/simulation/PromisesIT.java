package io.kittenfs.simulation;

import io.kittenfs.fixture.Effort;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The promises hold across all features. {@code tests/simulate.sh --promises} runs more seeds. */
class PromisesIT {
  static LongStream seeds() {
    return LongStream.range(Effort.seed(), Effort.seed() + Effort.times(4));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void holdOverSomeDaysAndAfterARestore(long seed, @TempDir Path directory) throws IOException {
    Closeable logs = Journal.captureLogs();
    try (logs) {
      new PromiseRun(seed).run(directory);
    }
  }
}
