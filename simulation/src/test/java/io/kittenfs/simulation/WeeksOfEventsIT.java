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
 * Each change under a rule reaches its webhook, or is inside a reported loss. {@code
 * tests/simulate.sh --events} runs more seeds.
 */
class WeeksOfEventsIT {
  /** One for each layout of the cluster. */
  static LongStream seeds() {
    return LongStream.range(Effort.seed(), Effort.seed() + Effort.times(3));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eventsArriveOrAreReportedAsLost(long seed, @TempDir Path directory) throws IOException {
    Closeable logs = Journal.captureLogs();
    try (logs) {
      EventsRun.run(seed, directory);
    }
  }
}
