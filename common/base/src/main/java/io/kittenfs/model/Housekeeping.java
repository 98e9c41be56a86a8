package io.kittenfs.model;

import com.google.common.collect.Comparators;
import java.time.Instant;

/**
 * What the background work of some stores has done. Immutable.
 *
 * @param verifiedAt by when each has finished a verification of all its data; null if one never has
 * @param undoGivenUp how many values they have removed before their time for undo had ended, since
 *     they were opened
 * @param clockJump the last one; null if there is none to report
 */
public record Housekeeping(Instant verifiedAt, long undoGivenUp, ClockJump clockJump) {
  /** That of a store that is closed. */
  public static final Housekeeping UNKNOWN = new Housekeeping(null, 0, null);

  /** That of these stores and of further ones. */
  public Housekeeping plus(Housekeeping other) {
    return new Housekeeping(
        verifiedAt == null || other.verifiedAt == null
            ? null
            : Comparators.min(verifiedAt, other.verifiedAt),
        undoGivenUp + other.undoGivenUp,
        clockJump == null
            ? other.clockJump
            : other.clockJump == null ? clockJump : clockJump.orWorse(other.clockJump));
  }

  /** Leaves out a jump of the clock that was settled before a time. */
  public Housekeeping withoutJumpBefore(Instant time) {
    return clockJump != null
            && clockJump.settledAt() != null
            && clockJump.settledAt().isBefore(time)
        ? new Housekeeping(verifiedAt, undoGivenUp, null)
        : this;
  }
}
