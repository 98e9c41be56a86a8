package io.kittenfs.store.runtime;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Ends a page of keys when its time is over. A page that is limited only by its length may never
 * arrive in time from a slow disk, however often it is requested. For a single page.
 */
public final class PageTimer {
  /** How many entries a page reads even on the slowest disk, so that its reader gets ahead. */
  public static final int MIN_READS = 32;

  private final LongSupplier nanoClock;
  private final Duration time;
  private final long begunNanos;

  /** Starts the time. */
  public PageTimer(StoreClock clock, Duration time) {
    this.nanoClock = clock.steady();
    this.time = time;
    this.begunNanos = nanoClock.getAsLong();
  }

  /** Whether the page may go on after it has read this many entries. */
  public boolean hasTimeAfter(int reads) {
    return reads < MIN_READS
        || Duration.ofNanos(nanoClock.getAsLong() - begunNanos).compareTo(time) < 0;
  }
}
