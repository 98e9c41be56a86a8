package io.kittenfs.access.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.LogOutput;
import io.kittenfs.transport.AdjustableClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FailedAttemptsTest {
  private final AdjustableClock clock = new AdjustableClock();
  private final FailedAttempts attempts = new FailedAttempts(clock);

  @Test
  void manyAddressesMakeNoMoreLinesThanThereIsRoomFor() {
    try (LogOutput log = new LogOutput()) {
      for (int i = 0; i < 5_000; i++) {
        attempts.add("address-" + i);
      }
      assertThat(log.count("Refused")).isEqualTo(1_001);
      assertThat(log.count("other addresses")).isEqualTo(1);

      clock.advance(Duration.ofMinutes(2));
      attempts.add("address-6000");
      assertThat(log.count("address-6000")).isEqualTo(1);
    }
  }
}
