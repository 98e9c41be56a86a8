package io.kittenfs.tasks;

import java.time.Duration;
import java.util.concurrent.Executor;

/** The timer and the threads for all background work of a node. Thread-safe. */
public interface Scheduler {
  /** An action that waits for its time. */
  @FunctionalInterface
  interface Timer {
    /** Drops the action, unless it has begun. */
    void cancel();
  }

  /** Runs an action once, after this time or slightly later. It must be short and not block. */
  Timer after(Duration delay, Runnable action);

  /**
   * Begins each task at once. Tasks may block, and are never interrupted: that could cut off a
   * write to the disk.
   *
   * @param name shown in the log and in thread dumps while a task runs
   */
  Executor threads(String name);
}
