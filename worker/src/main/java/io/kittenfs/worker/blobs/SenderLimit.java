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

  private final Semaphore majorityWaitPermits = new Semaphore(ThreadBudget.THREADS_FOR_REPLICATION);

  /** Guarded by this. */
  private int permitsInUse;

  /**
   * Takes a permit for one more transfer; returns false if none is free.
   *
   * @param isUrgent whether one of the reserved permits may be taken
   */
  public synchronized boolean tryTakePermit(boolean isUrgent) {
    boolean isFree = permitsInUse < (isUrgent ? MAX_TRANSFERS : MAX_TRANSFERS - RESERVED_TRANSFERS);
    permitsInUse += isFree ? 1 : 0;
    return isFree;
  }

  public synchronized void release() {
    permitsInUse--;
  }

  public synchronized boolean areAnyPermitsInUse() {
    return permitsInUse > 0;
  }

  /**
   * Whether none of the reserved permits is in use, so that a transfer may continue although a
   * majority already has its file.
   */
  synchronized boolean isReserveUnused() {
    return permitsInUse <= MAX_TRANSFERS - RESERVED_TRANSFERS;
  }

  /**
   * The semaphore for requests that wait until a majority has a file, but are not uploads, such as
   * copies of values. Uploads have a limit of their own.
   */
  Semaphore majorityWaitPermits() {
    return majorityWaitPermits;
  }
}
