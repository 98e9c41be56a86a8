package io.kittenfs.model;

import java.time.Instant;

/**
 * A clock has gone back behind the newest change in a store. Immutable.
 *
 * @param from the date of that change
 * @param to what the clock said then
 * @param settledAt since when the store dates its changes by the clock again; null while it doubts
 *     the clock
 */
public record ClockJump(Instant from, Instant to, Instant settledAt) {
  /** The one of two that needs the operator more. */
  public ClockJump orWorse(ClockJump other) {
    return settledAt == null || (other.settledAt != null && settledAt.isAfter(other.settledAt))
        ? this
        : other;
  }
}
