package io.kittenfs.worker.blobs;

import io.kittenfs.model.cluster.ThreadBudget;
import java.util.concurrent.Semaphore;

/**
 * Limits the files that a worker sends to members at a time; each takes a thread at both ends. Some
 * places are kept for files that are complete and lack their majority. Thread-safe.
 */
public final class SenderLimit {
  private static final int ALL = 96;
  private static final int KEPT = 32;

  private final Semaphore waiters = new Semaphore(ThreadBudget.REPLICATION);

  /** Guarded by this. */
  private int taken;

  /**
   * Takes a place for one more sender, if one is free.
   *
   * @param isUrgent whether a reserved place may be taken
   */
  public synchronized boolean tryTake(boolean isUrgent) {
    boolean isFree = taken < (isUrgent ? ALL : ALL - KEPT);
    taken += isFree ? 1 : 0;
    return isFree;
  }

  public synchronized void release() {
    taken--;
  }

  public synchronized boolean areAnyTaken() {
    return taken > 0;
  }

  /** Whether a transfer that nobody waits for may keep its place. */
  synchronized boolean areSpare() {
    return taken <= ALL - KEPT;
  }

  /** Limits the requests that wait for members, and that no limit on uploads covers. */
  Semaphore waiters() {
    return waiters;
  }
}
