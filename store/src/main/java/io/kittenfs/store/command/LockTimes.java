package io.kittenfs.store.command;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.bucket.LockRule;
import java.time.Duration;
import java.time.Instant;

/**
 * The times that a command uses to start and check object locks, in milliseconds since 1970. They
 * come from the leader's cautious clock, which does not follow a sudden jump of the wall clock; see
 * {@link io.kittenfs.store.runtime.StoreClock#cautious}.
 *
 * @param passed retention periods that end up to this time count as over
 * @param cautious the time of the cautious clock; no new retention period begins before it
 * @param maxRetention in milliseconds; the longest period that may be set
 * @param heldUpTo versions that safe_write has deleted or replaced after this time are still held
 */
public record LockTimes(long passed, long cautious, long maxRetention, long heldUpTo) {
  /** The default for a command that carries no lock times. With it, no lock counts as ended. */
  static final LockTimes UNKNOWN = new LockTimes(0, 0, Long.MAX_VALUE, 0);

  /**
   * How far the wall clock may be behind the cautious clock before new retention periods are
   * refused. A smaller lag is accepted, because it only makes a period longer by that lag.
   */
  private static final long MAX_BEHIND_MILLIS = Duration.ofDays(1).toMillis();

  /**
   * The end of a period that begins now. Refused if a wrong clock would make it too short, or
   * longer than the limit.
   */
  Instant endOfNewPeriod(Duration length, long nowMillis) {
    if (cautious - nowMillis > MAX_BEHIND_MILLIS) {
      throw clocksDiffer(nowMillis);
    }
    Instant end = Instant.ofEpochMilli(Math.max(nowMillis, cautious)).plus(length);
    requireWithinLimit(end, nowMillis);
    return end;
  }

  /** Refuses a period with this end if it is too long. */
  void requireWithinLimit(Instant end, long nowMillis) {
    if (end.toEpochMilli() - Math.max(nowMillis, cautious) > maxRetention) {
      throw new Refusal(
          ErrorCode.INVALID_REQUEST, LockRule.tooLongMessage(Duration.ofMillis(maxRetention)));
    }
    // The cautious clock falls behind while the machine is off. Allow it a lag of one day, so that
    // a short downtime does not cause periods near the limit to be refused.
    if (end.toEpochMilli() - cautious - MAX_BEHIND_MILLIS > maxRetention) {
      throw clocksDiffer(nowMillis);
    }
  }

  private Refusal clocksDiffer(long nowMillis) {
    return new Refusal(
        ErrorCode.CONFLICT,
        "The clock of a server says %s, but by the time for which it has run it is %s, so it sets no lock. Correct the clock, or if it is right, run kittenfs confirm-time on that machine. Nothing was changed."
            .formatted(Instant.ofEpochMilli(nowMillis), Instant.ofEpochMilli(cautious)));
  }
}
