package io.kittenfs.model.history;

import java.util.Locale;

/**
 * How far a worker's wall clock is from the median of the workers' clocks. Immutable.
 *
 * @param millis above zero when it is ahead
 */
public record ClockSkew(long millis) {
  /** The skew in milliseconds above which a worker should not lead replicated groups. */
  private static final long MAX_LEADER_SKEW_MILLIS = 2_000;

  /**
   * The skew in milliseconds to which a clock must return before it counts as correct again. It is
   * lower than {@link #MAX_LEADER_SKEW_MILLIS}, so that a clock near that limit does not flap.
   */
  private static final long RECOVERED_SKEW_MILLIS = 1_500;

  /**
   * The skew in milliseconds above which a clock is not trusted: it would store wrong times, and
   * delete too early.
   */
  private static final long MAX_TRUSTED_SKEW_MILLIS = 60_000;

  /**
   * Whether the clock is too far off for its worker to lead replicated groups.
   *
   * @param wasTooLarge whether it was too far off before; then a lower limit applies
   */
  public boolean isTooLargeToLead(boolean wasTooLarge) {
    return Math.abs(millis) > (wasTooLarge ? RECOVERED_SKEW_MILLIS : MAX_LEADER_SKEW_MILLIS);
  }

  /** Whether the other clocks contradict this clock: see {@link CheckedTime}. */
  public boolean isFar() {
    return Math.abs(millis) > MAX_TRUSTED_SKEW_MILLIS;
  }

  /** Whether the clock is so far ahead that its time must not be stored. */
  public boolean isFarAhead() {
    return millis > MAX_TRUSTED_SKEW_MILLIS;
  }

  /** Human-readable, such as {@code 3.2 s ahead of}. */
  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "%.1f s %s", Math.abs(millis) / 1000.0, millis < 0 ? "behind" : "ahead of");
  }
}
