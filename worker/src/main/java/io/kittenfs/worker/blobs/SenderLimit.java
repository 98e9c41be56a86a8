package io.kittenfs.worker.blobs;

import io.kittenfs.model.cluster.ThreadBudget;
import java.util.concurrent.Semaphore;

/**
 * Limits how many transfers of files to other members a worker runs at a time, because each takes a
 * thread at both ends. A part of the limit is reserved for files that are completely written and
 * not yet stored by a majority. Thread-safe.
 */
public final class SenderLimit {
  private static final int MAX_TRANSFERS = 96;
  private static final int RESERVED_TRANSFERS = 32;

  private final Semaphore waiters = new Semaphore(ThreadBudget.THREADS_FOR_REPLICATION);

  /** Guarded by this. */
  private int taken;

  /**
   * Takes a permit for one more transfer; returns false if none is free.
   *
   * @param isUrgent whether one of the reserved permits may be taken
   */
  public synchronized boolean tryTake(boolean isUrgent) {
    boolean isFree = taken < (isUrgent ? MAX_TRANSFERS : MAX_TRANSFERS - RESERVED_TRANSFERS);
    taken += isFree ? 1 : 0;
    return isFree;
  }

  public synchronized void release() {
    taken--;
  }

  public synchronized boolean areAnyTaken() {
    return taken > 0;
  }

  /**
   * Whether none of the reserved permits is in use, so that a transfer may continue although a
   * majority already has its file.
   */
  synchronized boolean isReserveUnused() {
    return taken <= MAX_TRANSFERS - RESERVED_TRANSFERS;
  }

  /**
   * The semaphore for requests that wait until a majority has a file, but are not uploads, such as
   * copies of values. Uploads have a limit of their own.
   */
  Semaphore waiters() {
    return waiters;
  }
}
