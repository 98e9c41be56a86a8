package io.kittenfs.store;

import io.kittenfs.store.runtime.PageTimer;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.tasks.Scheduler;
import java.time.Duration;

/**
 * What ends a page of a list.
 *
 * @param entries the maximum number of entries and prefixes together, at least 1
 * @param keyBytes the maximum size of the keys of all entries, unless there is only one
 * @param time how long the page may be read. The last reads may take as long again
 */
public record PageLimits(int entries, long keyBytes, Duration time) {
  /** Limits for a caller that waits for the page however long it takes. */
  public PageLimits(int entries, long keyBytes) {
    this(entries, keyBytes, Scheduler.FOREVER);
  }

  PageTimer startTimer(StoreClock clock) {
    return new PageTimer(clock, time);
  }
}
