package io.kittenfs.cluster;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import java.time.Instant;

/** A worker, or the majority of a replicated group, is known to be down, so nothing was sent. */
final class WorkerDownException extends KittenException {
  private static final long serialVersionUID = 1L;

  private final Instant since;

  /**
   * @param worker the name of the worker in messages
   * @param since when its last heartbeat arrived, or when it first did not answer
   */
  WorkerDownException(String worker, Instant since) {
    super(
        ErrorCode.UNAVAILABLE,
        worker
            + " has been down since "
            + since
            + ". Objects on other disks are not affected. Try again when it runs.");
    this.since = since;
  }

  private WorkerDownException(String detail) {
    super(ErrorCode.UNAVAILABLE, detail);
    this.since = null;
  }

  /**
   * Creates the exception for a replicated group that has lost its majority. {@code detail} is the
   * message, and must name the group.
   */
  static WorkerDownException withoutMajority(String detail) {
    return new WorkerDownException(detail);
  }

  /** Since when the worker is down; null for a group. */
  Instant since() {
    return since;
  }
}
