package io.kittenfs.worker.registration;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Decides when a lasting failure is logged: at once when it is new, then every minute with its
 * count. Used by one thread.
 */
final class RepeatedFailure {
  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

  private final InstantSource clock;
  private String lastLoggedMessage;
  private Instant loggedAt;
  private long count;

  RepeatedFailure(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Counts a failure.
   *
   * @return how many there were in a row, if it should be logged now
   */
  Optional<Long> countAndGetIfLogDue(String why) {
    count++;
    Instant now = clock.instant();
    if (why.equals(lastLoggedMessage) && now.isBefore(loggedAt.plus(LOG_INTERVAL))) {
      return Optional.empty();
    }
    lastLoggedMessage = why;
    loggedAt = now;
    return Optional.of(count);
  }

  /** Notes that the failure has ended: the next one is new. */
  void reset() {
    lastLoggedMessage = null;
    count = 0;
  }
}
