package io.kittenfs.app.client;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/** Threads for one producer, who waits while their tasks take too much room. */
public final class BoundedPool implements AutoCloseable {
  private final ExecutorService threads;
  private final Semaphore room;

  public BoundedPool(int threads, int room) {
    this.threads = Executors.newFixedThreadPool(threads);
    this.room = new Semaphore(room);
  }

  /** Runs tasks that each take this much room until they end. */
  public Executor taking(int weight) {
    return task -> {
      room.acquireUninterruptibly(weight);
      threads.execute(
          () -> {
            try {
              task.run();
            } finally {
              room.release(weight);
            }
          });
    };
  }

  /** Waits for all tasks. */
  @Override
  public void close() {
    threads.shutdown();
    Uninterruptibles.awaitTerminationUninterruptibly(threads);
  }
}
