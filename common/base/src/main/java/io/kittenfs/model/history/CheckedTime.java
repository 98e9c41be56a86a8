package io.kittenfs.model.history;

import java.util.OptionalLong;

/**
 * The time of a node's wall clock, compared with the clocks of the workers. Nothing is deleted by a
 * clock that the others contradict, and nothing is dated by it if they agree on another time: a
 * wrong date would make a correct clock delete too early. Times are in milliseconds since 1970.
 * Immutable.
 *
 * @param forDating the time to store with a value, a deletion or a token
 * @param forDeleting the time by which old things are deleted; empty while nothing may be
 */
public record CheckedTime(long forDating, OptionalLong forDeleting) {
  /** The time of a clock that nobody contradicts. */
  public static CheckedTime trusted(long own) {
    return new CheckedTime(own, OptionalLong.of(own));
  }

  /** The time of a clock that is still to be compared. */
  public static CheckedTime unchecked(long own) {
    return new CheckedTime(own, OptionalLong.empty());
  }

  /**
   * The time of a clock that was compared.
   *
   * @param median the median of the workers' clocks
   * @param agreed the time on which most of several workers agree; null if there is none
   */
  public static CheckedTime of(long own, long median, Long agreed) {
    return new ClockSkew(own - median).isFar()
        ? new CheckedTime(agreed == null ? own : agreed, OptionalLong.empty())
        : trusted(own);
  }
}
