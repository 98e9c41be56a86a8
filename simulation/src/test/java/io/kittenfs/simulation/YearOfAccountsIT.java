package io.kittenfs.simulation;

import io.kittenfs.fixture.Effort;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Accounts change while machines are away, and what was revoked stays so. {@code tests/simulate.sh
 * --accounts} runs more seeds.
 */
class YearOfAccountsIT {
  /** One for each layout of the cluster. */
  static LongStream seeds() {
    return LongStream.range(Effort.seed(), Effort.seed() + Effort.times(3));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyChangeSucceedsAndNoneIsUndone(long seed, @TempDir Path directory) throws IOException {
    Closeable logs = Journal.captureLogs();
    try (logs) {
      AccountsRun.run(seed, directory);
    }
  }
}
