package io.kittenfs.tasks;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;

/**
 * An executor that limits how many threads of a pool one kind of long-running work may use. Tasks
 * beyond the limit wait in a queue, so that threads remain for other work. Safe for use by many
 * threads.
 */
public final class ThreadShare implements Executor {
  private final Executor threads;
  private final Semaphore freeThreads;
  private final Queue<Runnable> waitingTasks = new ConcurrentLinkedQueue<>();

  /**
   * @param threads the pool from which this share takes its threads
   * @param size how many threads this share may hold at a time
   */
  public ThreadShare(Executor threads, int size) {
    this.threads = threads;
    this.freeThreads = new Semaphore(size);
  }

  /**
   * Runs work as soon as there is a thread.
   *
   * @param work must throw nothing
   * @throws RejectedExecutionException when the threads have been stopped
   */
  @Override
  public void execute(Runnable work) {
    waitingTasks.add(work);
    if (freeThreads.tryAcquire()) {
      try {
        threads.execute(this::runQueuedTasks);
      } catch (RejectedExecutionException e) {
        freeThreads.release();
        waitingTasks.remove(work);
        throw e;
      }
    }
  }

  private void runQueuedTasks() {
    do {
      try {
        for (Runnable next = waitingTasks.poll(); next != null; next = waitingTasks.poll()) {
          next.run();
        }
      } finally {
        freeThreads.release();
      }
      // Work may have been added since the last look, without finding a free thread.
    } while (!waitingTasks.isEmpty() && freeThreads.tryAcquire());
  }
}
