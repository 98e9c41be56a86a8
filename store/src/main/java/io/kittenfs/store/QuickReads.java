package io.kittenfs.store;

import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs reads on a thread that must not block, as long as they come from memory. If many reads have
 * to wait for the disk, it declines all reads for a second, and then tries again. Thread-safe; if
 * two threads finish at the same time, one measurement can be lost.
 */
final class QuickReads {
  /** Longer than a read from memory takes, and shorter than a read from the disk. */
  private static final long SLOW_NANOS = 100_000;

  /**
   * The share of reads that may be slow. Some always are, because a busy machine interrupts the
   * thread.
   */
  private static final double MAX_SLOW_SHARE = 0.25;

  /** The weight of one read in the average. */
  private static final double WEIGHT_OF_ONE_READ = 1.0 / 32;

  private static final long PAUSE_NANOS = 1_000_000_000;

  private final LongSupplier nanoClock;
  private final LongSupplier diskReads;
  private volatile long diskReadsAtLastCheck;
  private volatile long nextPauseCheckNanos;
  private volatile double slowShare;
  private volatile long pausedSince;
  private volatile boolean isPaused;

  /**
   * @param nanoClock as {@link System#nanoTime}
   * @param diskReads rises when the process reads from a disk; negative if that is unknown
   */
  QuickReads(LongSupplier nanoClock, LongSupplier diskReads) {
    this.diskReads = diskReads;
    this.nextPauseCheckNanos = nanoClock.getAsLong();
    this.nanoClock = nanoClock;
  }

  /** Runs a read; returns empty without running it when it would probably wait for the disk. */
  <T> Optional<T> read(Supplier<Optional<T>> reading) {
    long before = nanoClock.getAsLong();
    if (isPaused) {
      if (before - pausedSince < PAUSE_NANOS) {
        return Optional.empty();
      }
      slowShare = 0;
      isPaused = false;
    }
    Optional<T> found = reading.get();
    recordReadTime(before, nanoClock.getAsLong());
    return found;
  }

  private void recordReadTime(long startNanos, long endNanos) {
    double next =
        slowShare + ((endNanos - startNanos > SLOW_NANOS ? 1 : 0) - slowShare) * WEIGHT_OF_ONE_READ;
    slowShare = next;
    if (next > MAX_SLOW_SHARE
        && endNanos - nextPauseCheckNanos
            >= 0) { // Pause only if the process has read from a disk. Busy cores make reads slow,
      // too, and another thread would not help then.
      long reads = diskReads.getAsLong();
      pausedSince = endNanos;
      isPaused = reads < 0 || reads != diskReadsAtLastCheck;
      diskReadsAtLastCheck = reads;
      nextPauseCheckNanos = endNanos + PAUSE_NANOS / 10;
    }
  }
}
