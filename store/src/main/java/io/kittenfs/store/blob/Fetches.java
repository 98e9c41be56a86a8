package io.kittenfs.store.blob;

import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskGroup;

/**
 * Runs fetches of files in parallel: enough small files to fill a link with high latency, but only
 * two large ones, which leaves clients their share of the link. Used by one thread.
 */
public final class Fetches implements AutoCloseable {
  private static final int MAX_TOTAL_WEIGHT = 16;
  private static final long BYTES_PER_WEIGHT = 256 << 10;

  private final TaskGroup tasks;

  public Fetches(Scheduler scheduler) {
    this.tasks = new TaskGroup(scheduler, "blob-fetch", MAX_TOTAL_WEIGHT);
  }

  /**
   * Starts a fetch on another thread as soon as the running fetches leave room for a file of this
   * size. Throws instead if an earlier fetch has failed.
   */
  public void start(BlobContent blob, Runnable fetch) {
    tasks.start((int) Math.min(MAX_TOTAL_WEIGHT / 2, 1 + blob.size() / BYTES_PER_WEIGHT), fetch);
  }

  /** Waits for all fetches, and throws the first failure. */
  @Override
  public void close() {
    tasks.close();
  }
}
