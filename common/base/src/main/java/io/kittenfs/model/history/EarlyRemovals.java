package io.kittenfs.model.history;

import java.time.Instant;

/**
 * The values that a running worker has erased to make room, before their time for undo had ended.
 * Immutable.
 *
 * @param bytes the sum of their sizes
 * @param first when the worker erased the first value; changes after a restart
 * @param last when the worker erased the last value
 */
public record EarlyRemovals(long objects, long bytes, Instant first, Instant last) {
  /** One value of this size. */
  public static EarlyRemovals of(long size, Instant time) {
    return new EarlyRemovals(1, size, time, time);
  }

  /** Adds values that were erased later. */
  public EarlyRemovals plus(EarlyRemovals later) {
    return new EarlyRemovals(objects + later.objects, bytes + later.bytes, first, later.last);
  }
}
