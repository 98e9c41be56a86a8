package io.kittenfs.worker.moves;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Decides when the next slot may move, so that moves give way to requests. While clients use the
 * source, slots move one after the other, with a pause after each that held keys; otherwise several
 * move at once. Only requests to the source matter: keys are spread evenly, so a busy destination
 * means a busy source. Safe for many threads.
 */
public final class MovePace {
  /** A worker is idle when no request came for this long. */
  private static final long QUIET_MILLIS = 100;

  private static final long QUIET_NANOS = QUIET_MILLIS * 1_000_000;

  private final Duration pause;
  private final LongSupplier requestCount;
  private final LongSupplier nanoTime;

  // Guarded by this.
  private long lastRequestCount;
  private long lastRequestSeenAtNanos;
  private long pausedSinceNanos;

  /**
   * The pace of the moves from one worker.
   *
   * @param pause after each slot with keys; with 0 moves never give way
   * @param requestCount returns how many requests came so far that moves give way to
   * @param nanoTime as {@link System#nanoTime}
   */
  public MovePace(Duration pause, LongSupplier requestCount, LongSupplier nanoTime) {
    this.pause = pause;
    this.requestCount = requestCount;
    this.nanoTime = nanoTime;
    this.lastRequestCount = requestCount.getAsLong();
    this.lastRequestSeenAtNanos = nanoTime.getAsLong() - QUIET_NANOS;
    this.pausedSinceNanos = nanoTime.getAsLong() - pause.toNanos();
  }

  /** Begins the pause after a slot with keys has moved, or its move has failed. */
  synchronized void pause() {
    pausedSinceNanos = nanoTime.getAsLong();
  }

  /**
   * In how many milliseconds to check again whether a slot may move; 0 when it may move now.
   *
   * @param areOtherSlotsMoving whether other slots are moving
   */
  synchronized long millisUntilNextCheck(boolean areOtherSlotsMoving) {
    long now = nanoTime.getAsLong();
    if (pause.isZero() || !hasRecentRequests(now)) {
      return 0;
    }
    long left =
        areOtherSlotsMoving ? QUIET_MILLIS : pause.minusNanos(now - pausedSinceNanos).toMillis();
    // Check again soon, because the worker may be idle by then.
    return Math.min(QUIET_MILLIS, Math.max(0, left));
  }

  private boolean hasRecentRequests(long nowNanos) {
    long came = requestCount.getAsLong();
    if (came != lastRequestCount) {
      lastRequestCount = came;
      lastRequestSeenAtNanos = nowNanos;
    }
    return nowNanos - lastRequestSeenAtNanos < QUIET_NANOS;
  }
}
