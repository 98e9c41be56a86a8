package io.kittenfs.model;

import java.time.Instant;
import java.util.Optional;

/**
 * The times that a client gives a value, as when it restores a backup. Immutable.
 *
 * @param modified empty for the time of the write
 * @param expires empty to leave that to the time to live
 */
public record GivenTimes(Optional<Instant> modified, Optional<Instant> expires) {
  /** Those of an ordinary write. */
  public static final GivenTimes NONE = new GivenTimes(Optional.empty(), Optional.empty());

  /** These times for a value that is modified at the time of the write. */
  public GivenTimes withoutModified() {
    return new GivenTimes(Optional.empty(), expires);
  }

  /** Whether no time is given. */
  public boolean isEmpty() {
    return modified.isEmpty() && expires.isEmpty();
  }
}
