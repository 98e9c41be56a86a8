package io.kittenfs.model.history;

import java.util.OptionalLong;

/**
 * A reading of a node's wall clock that was checked against the workers' clocks. If it is far from
 * their median, it must not be used to delete old data. If most workers also agree on another time,
 * that time is used for new timestamps, because a wrong timestamp would later make a correct clock
 * delete too early. Times are in milliseconds since 1970. Immutable.
 *
 * @param forDating the time to store with a value, a deletion or a token
 * @param forDeleting the time by which old things are deleted; empty while nothing may be
 */
public record CheckedTime(long forDating, OptionalLong forDeleting) {
  /**
   * The time of a clock that no other clock contradicts. It is used both for timestamps and for
   * deleting old data.
   */
  public static CheckedTime trusted(long localMillis) {
    return new CheckedTime(localMillis, OptionalLong.of(localMillis));
  }

  /**
   * The time of a clock that has not yet been compared with the workers' clocks. It is used for
   * timestamps, but not for deleting old data.
   */
  public static CheckedTime unchecked(long localMillis) {
    return new CheckedTime(localMillis, OptionalLong.empty());
  }

  /**
   * The time of a clock that was compared.
   *
   * @param medianMillis the median of the workers' clocks
   * @param majorityMillis the time on which most of several workers agree; null if there is none
   */
  public static CheckedTime of(long localMillis, long medianMillis, Long majorityMillis) {
    return new ClockSkew(localMillis - medianMillis).isFar()
        ? new CheckedTime(
            majorityMillis == null ? localMillis : majorityMillis, OptionalLong.empty())
        : trusted(localMillis);
  }
}
