package io.kittenfs.tasks;

import com.google.common.base.Throwables;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs tasks side by side, up to a total weight. Closing it waits for all, and throws the first
 * failure. Used by one thread.
 */
public final class TaskGroup implements AutoCloseable {
  private final Scheduler scheduler;
  private final Executor threads;
  private final int maxTotalWeight;
  private final AtomicInteger runningWeight = new AtomicInteger();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private final Signal taskEnded = new Signal();

  /**
   * @param name the name of the tasks' threads
   */
  public TaskGroup(Scheduler scheduler, String name, int maxTotalWeight) {
    this.scheduler = scheduler;
    this.threads = scheduler.threads(name);
    this.maxTotalWeight = maxTotalWeight;
  }

  /**
   * Begins a task as soon as there is room for it. Throws instead if an earlier one has failed.
   *
   * @param weight from 1 to the capacity
   */
  public void start(int weight, Runnable task) {
    taskEnded.awaitUninterruptibly(scheduler, () -> runningWeight.get() + weight <= maxTotalWeight);
    throwFailure();
    runningWeight.addAndGet(weight);
    try {
      threads.execute(() -> run(weight, task));
    } catch (RuntimeException e) {
      runningWeight.addAndGet(-weight);
      throw e;
    }
  }

  private void run(int weight, Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      failure.compareAndSet(null, e);
    } finally {
      runningWeight.addAndGet(-weight);
      taskEnded.raise();
    }
  }

  private void throwFailure() {
    Throwable first = failure.getAndSet(null);
    if (first != null) {
      Throwables.throwIfUnchecked(first);
    }
  }

  @Override
  public void close() {
    taskEnded.awaitUninterruptibly(scheduler, () -> runningWeight.get() == 0);
    throwFailure();
  }
}
