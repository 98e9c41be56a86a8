package io.kittenfs.worker.registration;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** A failure that lasts is logged at once, and then every minute. */
class RepeatedFailureTest {
  private Instant now = Instant.EPOCH;
  private final RepeatedFailure failure = new RepeatedFailure(() -> now);

  @Test
  void isSaidAtOnceAndThenEveryMinuteWithItsCount() {
    assertThat(failure.countAndGetIfLogDue("away")).contains(1L);
    for (int second = 1; second < 60; second++) {
      now = now.plusSeconds(1);
      assertThat(failure.countAndGetIfLogDue("away")).isEmpty();
    }
    now = now.plusSeconds(1);
    assertThat(failure.countAndGetIfLogDue("away")).contains(61L);
    now = now.plusSeconds(1);
    assertThat(failure.countAndGetIfLogDue("away")).isEmpty();
  }

  @Test
  void isSaidAtOnceForAnotherReason() {
    failure.countAndGetIfLogDue("away");
    assertThat(failure.countAndGetIfLogDue("no master")).contains(2L);
    assertThat(failure.countAndGetIfLogDue("no master")).isEmpty();
  }

  @Test
  void isNewAfterItEnded() {
    failure.countAndGetIfLogDue("away");
    failure.reset();
    now = now.plus(Duration.ofSeconds(1));
    assertThat(failure.countAndGetIfLogDue("away")).contains(1L);
  }
}
