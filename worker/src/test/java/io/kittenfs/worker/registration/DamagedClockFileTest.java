package io.kittenfs.worker.registration;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.model.history.ClockTrust;
import io.kittenfs.tasks.SystemScheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A damaged file of the cautious clock ends no lock, and is not taken for a jump of the clock. */
class DamagedClockFileTest {
  private static final Instant NOW = Instant.parse("2027-01-31T00:00:00Z");

  @ParameterizedTest
  @ValueSource(strings = {"", "2027-01-3"})
  void atThisStartAndTheNext(String content, @TempDir Path data) throws IOException {
    Files.writeString(data.resolve("cautious-time"), content);

    for (int start = 0; start < 2; start++) {
      try (CautiousClock clock =
          new CautiousClock(data, NOW::toEpochMilli, new SystemScheduler())) {
        assertThat(clock.trust()).isEqualTo(ClockTrust.PLAUSIBLE);
        assertThat(clock.lagBehind(NOW)).isGreaterThan(Duration.ofDays(50 * 365));
      }
    }
  }
}
