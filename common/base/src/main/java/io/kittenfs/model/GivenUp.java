package io.kittenfs.model;

import java.time.Instant;

/**
 * The values that a running worker has erased to make room, before their time for undo had ended.
 * Immutable.
 *
 * @param bytes the sum of their sizes
 * @param first when it erased the first one; it differs after a restart
 * @param last when it erased the last one
 */
public record GivenUp(long objects, long bytes, Instant first, Instant last) {
  /** One value of this size. */
  public static GivenUp of(long size, Instant time) {
    return new GivenUp(1, size, time, time);
  }

  /** These and later ones. */
  public GivenUp plus(GivenUp later) {
    return new GivenUp(objects + later.objects, bytes + later.bytes, first, later.last);
  }
}
