package io.kittenfs.master.notify.source;

import io.kittenfs.s3.events.S3Event;
import java.util.List;

/** Events that wait for a webhook. Used by one thread. */
public interface EventSource {
  /**
   * Removes the events that are done, and returns the oldest ones that are left; empty at the end.
   *
   * @throws io.kittenfs.error.KittenException if they cannot be read now
   */
  List<S3Event> read();

  /**
   * Marks the first {@code count} events of the last {@link #read} as done, so that the next read
   * removes them.
   */
  void markDone(int count);
}
