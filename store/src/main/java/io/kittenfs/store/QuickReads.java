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
  private static final double LIMIT = 0.25;

  /** The weight of one read in the average. */
  private static final double WEIGHT = 1.0 / 32;

  private static final long PAUSE_NANOS = 1_000_000_000;

  private final LongSupplier nanoClock;
  private final LongSupplier diskReads;
  private volatile long diskReadsAtLastCheck;
  private volatile long trustedUntil;
  private volatile double slowShare;
  private volatile long pausedSince;
  private volatile boolean isPaused;

  /**
   * @param nanoClock as {@link System#nanoTime}
   * @param diskReads rises when the process reads from a disk; negative if that is unknown
   */
  QuickReads(LongSupplier nanoClock, LongSupplier diskReads) {
    this.diskReads = diskReads;
    this.trustedUntil = nanoClock.getAsLong();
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
    took(before, nanoClock.getAsLong());
    return found;
  }

  private void took(long before, long now) {
    double next = slowShare + ((now - before > SLOW_NANOS ? 1 : 0) - slowShare) * WEIGHT;
    slowShare = next;
    if (next > LIMIT
        && now - trustedUntil
            >= 0) { // Pause only if the process has read from a disk. Busy cores make reads slow,
      // too, and another thread would not help then.
      long reads = diskReads.getAsLong();
      pausedSince = now;
      isPaused = reads < 0 || reads != diskReadsAtLastCheck;
      diskReadsAtLastCheck = reads;
      trustedUntil = now + PAUSE_NANOS / 10;
    }
  }
}
