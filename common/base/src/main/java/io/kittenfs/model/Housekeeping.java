package io.kittenfs.model;

import com.google.common.collect.Comparators;
import java.time.Instant;

/**
 * What the background work of some stores has done. Immutable.
 *
 * @param verifiedAt by when each has finished a verification of all its data; null if one never has
 * @param undoGivenUp how many values they have removed before their time for undo had ended, since
 *     they were opened
 */
public record Housekeeping(Instant verifiedAt, long undoGivenUp) {
  /** That of these stores and of further ones. */
  public Housekeeping plus(Housekeeping other) {
    return new Housekeeping(
        verifiedAt == null || other.verifiedAt == null
            ? null
            : Comparators.min(verifiedAt, other.verifiedAt),
        undoGivenUp + other.undoGivenUp);
  }
}
