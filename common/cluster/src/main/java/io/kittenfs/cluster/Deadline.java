package io.kittenfs.cluster;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.tasks.Backoff;
import io.kittenfs.tasks.Scheduler;
import java.time.Duration;

/** Limits how long something is tried again, with random pauses that grow. Used by one thread. */
final class Deadline {
  private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(5), Duration.ofMillis(100));

  private final Jitter jitter;
  private final Scheduler scheduler;
  private final long endNanos;
  private Duration meanPause = BACKOFF.first();

  Deadline(RetryPolicy retries) {
    this.jitter = retries.jitter();
    this.scheduler = retries.scheduler();
    this.endNanos = scheduler.nanoTime() + retries.length().toNanos();
  }

  boolean isOver() {
    return scheduler.nanoTime() - endNanos >= 0;
  }

  /**
   * Whether the pauses between attempts have grown to their maximum. After so many failed attempts,
   * waiting alone is unlikely to help.
   */
  boolean hasReachedLongestPause() {
    return meanPause.equals(BACKOFF.longest());
  }

  /** A way to wait between two attempts. */
  @FunctionalInterface
  interface Pause {
    /** Waits, at most for this long. */
    void await(Duration atMost) throws InterruptedException;
  }

  /**
   * Sleeps before the next attempt. The pauses grow from call to call, up to a limit.
   *
   * @throws KittenException UNAVAILABLE when this thread is interrupted
   */
  void pause() {
    pause(left -> scheduler.sleep(nextPause()));
  }

  /**
   * Waits by calling {@code pause} with the time that is left until the deadline.
   *
   * @throws KittenException UNAVAILABLE when this thread is interrupted
   */
  void pause(Pause pause) {
    try {
      pause.await(Duration.ofNanos(Math.max(0, endNanos - scheduler.nanoTime())));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new KittenException(ErrorCode.UNAVAILABLE, "This server is stopping. Try another.", e);
    }
  }

  /**
   * Returns the length of the next pause, and doubles the mean for the pause after it, up to a
   * limit.
   */
  Duration nextPause() {
    Duration pause = jitter.spread(meanPause);
    meanPause = BACKOFF.pauseAfter(meanPause);
    return pause;
  }
}
