package io.kittenfs.leveldb;

import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * Finds the table files that LevelDB has replaced but not deleted. LevelDB deletes tables only at
 * the end of a compaction, and skips those that a cursor or a read is using then. Reads alone can
 * trigger a compaction, so on a database without writes there may be no later compaction that
 * deletes the skipped tables. Not thread-safe.
 */
public final class ReplacedTables {
  /**
   * The smallest size of replaced tables that is worth removing, because a removal writes to the
   * database.
   */
  private static final long MIN_BYTES = 1 << 20;

  private final Database database;
  private final Compactor compactor;

  // The size of the replaced tables, and whether the cursors that were open have been closed. Both
  // are recorded at the last check that found a changed size.
  private long bytes;
  private BooleanSupplier cursorsHaveEnded = () -> true;

  /**
   * Whether a removal was tried at this size. A file that LevelDB does not remove must not cause
   * writes forever.
   */
  private boolean wasRemovalTried;

  /** Takes a database and its only compactor. */
  public ReplacedTables(Database database, Compactor compactor) {
    this.database = database;
    this.compactor = compactor;
  }

  /**
   * Returns whether there are tables to {@link #remove}. Lists the files. The tables that a
   * compaction is writing look the same, but grow: call this some seconds apart.
   */
  public boolean hasRemovableTables() {
    long now = database.temporaryBytes();
    if (now != bytes) {
      bytes = now;
      cursorsHaveEnded = database.whenOpenCursorsAreClosed();
      wasRemovalTried = false;
      return false;
    }
    return bytes >= MIN_BYTES && !wasRemovalTried && cursorsHaveEnded.getAsBoolean();
  }

  /** Removes the replaced tables, which also merges the newest rows into the tables. */
  public void remove() throws IOException {
    wasRemovalTried = true;
    compactor.removeOldTables();
  }
}
