package io.kittenfs.store.runtime;

import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Signal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Lengthens the pause between the runs of a store's background job while nothing is written. Used
 * only by that job.
 */
public final class IdlePause {
  /** After this many runs without a write, the pause becomes this many times as long. */
  private static final int IDLE_PAUSE_FACTOR = 15;

  private final Signal writes;
  private final Duration usualPause;
  private CompletableFuture<Void> nextWrite = CompletableFuture.completedFuture(null);
  private int quietRuns;

  public IdlePause(Signal writes, Duration usualPause) {
    this.writes = writes;
    this.usualPause = usualPause;
  }

  /**
   * Returns the pause after a run that has left nothing to do. If the pause is a long one, the next
   * write wakes the job earlier.
   */
  public Duration nextPause(Job job) {
    quietRuns = Math.min(IDLE_PAUSE_FACTOR, quietRuns + 1);
    if (nextWrite.isDone()) {
      quietRuns = 0;
      nextWrite = writes.nextRaise().thenRun(() -> job.wakeWithin(usualPause));
    }
    return quietRuns < IDLE_PAUSE_FACTOR ? usualPause : usualPause.multipliedBy(IDLE_PAUSE_FACTOR);
  }
}
