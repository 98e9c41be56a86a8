package io.kittenfs.worker.groups;

import com.google.common.base.Throwables;
import io.kittenfs.leveldb.DamagedDatabaseException;
import io.kittenfs.store.database.QuarantinedException;

/**
 * Why a copy is closed. Immutable.
 *
 * @param problem human-readable; null when closing was requested, or it was not opened yet
 * @param causes the causes of the last failed opening, for comparison; null when none failed since
 *     it was closed
 * @param damage the damage that keeps its database from being opened, human-readable; else null
 * @param isQuarantined whether its database must be replaced before it can be opened
 */
record CloseReason(String problem, String causes, String damage, boolean isQuarantined) {
  /**
   * The reason for a copy that was closed because of this problem; {@code problem} is null if
   * closing was requested.
   */
  static CloseReason because(String problem) {
    return new CloseReason(problem, null, null, false);
  }

  /** The reason for a copy that is closed because opening it threw this exception. */
  static CloseReason after(Throwable failure) {
    String problem = failure.getMessage() == null ? failure.toString() : failure.getMessage();
    return new CloseReason(
        problem,
        Throwables.getCausalChain(failure).toString(),
        failure instanceof DamagedDatabaseException ? problem : null,
        failure instanceof QuarantinedException);
  }

  /** Whether the copy's last opening failed. */
  boolean hasFailed() {
    return causes != null;
  }
}
