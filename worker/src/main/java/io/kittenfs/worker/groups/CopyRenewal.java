package io.kittenfs.worker.groups;

import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the database of a copy that is not open, on a thread of its own. One thread starts it;
 * many may ask or cancel.
 */
final class CopyRenewal {
  private static final Logger LOGGER = LoggerFactory.getLogger(CopyRenewal.class);

  private final Scheduler scheduler;
  private volatile CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
  private volatile boolean isCancelled;

  /** A long task that can be cancelled. */
  interface Task {
    /**
     * Runs the task.
     *
     * @param isCancelled asked every few seconds at least
     */
    void run(BooleanSupplier isCancelled) throws IOException;
  }

  CopyRenewal(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /**
   * Begins to replace the database.
   *
   * @param group the id of the group
   * @param done called when that has succeeded
   */
  void start(int group, Task task, Runnable done) {
    isCancelled = false;
    running =
        CompletableFuture.runAsync(
            () -> run(group, task, done), scheduler.threads("renew-group-" + group));
  }

  private void run(int group, Task task, Runnable done) {
    try {
      LOGGER.info("Replacing this worker's copy of group {} by that of its leader", group);
      task.run(() -> isCancelled);
      LOGGER.info("This worker's copy of group {} was replaced", group);
      done.run();
    } catch (IOException | RuntimeException | Error e) {
      LOGGER.warn(
          "This worker's copy of group {} could not be replaced yet: {}", group, e.toString());
    }
  }

  boolean isRunning() {
    return !running.isDone();
  }

  /** Cancels it, and waits until it has ended. */
  void end() {
    isCancelled = true;
    scheduler.join(running);
  }
}
