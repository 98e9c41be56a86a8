package io.kittenfs.model.history;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;

/**
 * What the background work of some stores has done. Immutable.
 *
 * @param verifiedAt by when each store has finished a verification of all its data; null if one
 *     never has
 * @param undoGivenUp the values kept for undo that the worker, in all its stores, has erased early
 *     to free space; null if there are none, and in the report of a single store
 * @param clockJump the last jump of the clock; null if there is none to report
 * @param skipped the times over which the worker's clock has jumped ahead; null if there are none,
 *     and in the report of a single store
 */
public record Housekeeping(
    Instant verifiedAt, EarlyRemovals undoGivenUp, ClockJump clockJump, SkippedTime skipped) {
  /** For a store that is closed. */
  public static final Housekeeping UNKNOWN = new Housekeeping(null, null, null, null);

  /** Combines this report with the report of further stores. */
  public Housekeeping plus(Housekeeping other) {
    return new Housekeeping(
        verifiedAt == null || other.verifiedAt == null
            ? null
            : Comparators.min(verifiedAt, other.verifiedAt),
        undoGivenUp,
        clockJump == null
            ? other.clockJump
            : other.clockJump == null ? clockJump : clockJump.moreUrgentOf(other.clockJump),
        skipped);
  }

  /**
   * A copy of this report with the totals of the values that its worker has erased early to free
   * space; null for none.
   */
  public Housekeeping with(EarlyRemovals removals) {
    return new Housekeeping(verifiedAt, removals, clockJump, skipped);
  }

  /** A copy of this report with the times that its worker's clock has skipped. */
  public Housekeeping withSkipped(SkippedTime time) {
    return new Housekeeping(
        verifiedAt, undoGivenUp, clockJump, time.spans().isEmpty() ? null : time);
  }

  /**
   * A copy of this report with a forward jump of the clock that the operator has yet to confirm.
   */
  public Housekeeping withJumpAhead(Duration jump, Instant now) {
    ClockJump ahead = new ClockJump(now.minus(jump), now, null);
    return new Housekeeping(
        verifiedAt,
        undoGivenUp,
        clockJump == null ? ahead : clockJump.moreUrgentOf(ahead),
        skipped);
  }

  /** Leaves out a jump of the clock that was settled before a time. */
  public Housekeeping withoutJumpBefore(Instant time) {
    return clockJump != null
            && clockJump.settledAt() != null
            && clockJump.settledAt().isBefore(time)
        ? new Housekeeping(verifiedAt, undoGivenUp, null, skipped)
        : this;
  }
}
