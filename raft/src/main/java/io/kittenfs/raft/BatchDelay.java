package io.kittenfs.raft;

import io.kittenfs.tasks.Scheduler;
import java.time.Duration;

/**
 * Decides how long waiting commands are held back, so that more of them share an entry. An entry
 * costs far more processor time than a small command in it, and most clients write again as soon as
 * they have their answer. So after a commit, the next entry waits until there are as many commands
 * as there were before it, but no longer than that commit took. A single client never waits. Used
 * under the lock of its {@link Proposer}.
 */
final class BatchDelay {
  private int expectedCommands;
  private long waitEndNanos;
  private boolean isWakeUpScheduled;

  /**
   * Starts a new wait for more commands, because an entry with commands was committed.
   *
   * @param unansweredCommands the number of its commands, and of all others without a result
   * @param proposedNanos when the entry was proposed, on the same clock as {@code nowNanos}
   */
  void onCommitted(int unansweredCommands, long proposedNanos, long nowNanos) {
    expectedCommands = unansweredCommands;
    waitEndNanos = nowNanos + Math.min(nowNanos - proposedNanos, RaftLimits.MAX_BATCH_DELAY_NANOS);
    isWakeUpScheduled = false;
  }

  /**
   * Whether the waiting commands are held back.
   *
   * @param unansweredCommands the number of commands without a result
   * @param scheduler runs {@code onWaitEnd} at the end of the wait; used once after each commit
   */
  boolean shouldHoldBack(
      int unansweredCommands, long nowNanos, Scheduler scheduler, Runnable onWaitEnd) {
    boolean holds = unansweredCommands < expectedCommands && nowNanos < waitEndNanos;
    if (holds && !isWakeUpScheduled) {
      isWakeUpScheduled = true;
      scheduler.after(Duration.ofNanos(waitEndNanos - nowNanos), onWaitEnd);
    }
    return holds;
  }
}
