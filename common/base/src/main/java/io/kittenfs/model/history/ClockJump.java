package io.kittenfs.model.history;

import java.time.Instant;

/**
 * A clock has gone back behind the newest change in a store, or very far ahead. Immutable.
 *
 * @param from the date of the newest change, or what the clock would say without the jump ahead
 * @param to what the clock said after the jump
 * @param settledAt since when the store follows the clock again; null while it doubts the clock
 */
public record ClockJump(Instant from, Instant to, Instant settledAt) {
  /**
   * The more urgent of two jumps: one that is not settled, or else the one that was settled later.
   */
  public ClockJump moreUrgentOf(ClockJump other) {
    return settledAt == null || (other.settledAt != null && settledAt.isAfter(other.settledAt))
        ? this
        : other;
  }
}
