package io.kittenfs.worker.groups;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the database of a copy that is not open, on a thread of its own. One thread starts it;
 * many may ask or cancel.
 */
final class CopyRenewal {
  private static final Logger LOGGER = LoggerFactory.getLogger(CopyRenewal.class);

  private final Executor threads;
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

  CopyRenewal(Executor threads) {
    this.threads = threads;
  }

  /**
   * Begins to replace the database.
   *
   * @param group the id of the group
   * @param done called when that has succeeded
   */
  void start(int group, Task task, Runnable done) {
    isCancelled = false;
    running = CompletableFuture.runAsync(() -> run(group, task, done), threads);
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
    running.join();
  }
}
