package io.kittenfs.leveldb;

import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * Finds the tables that LevelDB has replaced but not removed. It removes tables only at the end of
 * a compaction, and spares those that a cursor or a single read is using then. Reads alone make it
 * compact, so no later compaction may come. Not thread-safe.
 */
public final class ReplacedTables {
  /** Fewer bytes are not worth a write. */
  private static final long MIN_BYTES = 1 << 20;

  private final Database database;
  private final Compactor compactor;

  // Both as of the last check that found a changed size.
  private long bytes;
  private BooleanSupplier cursorsHaveEnded = () -> true;

  /**
   * Whether a removal was tried at this size. A file that LevelDB does not remove must not cause
   * writes forever.
   */
  private boolean wasTried;

  /** Takes a database and its only compactor. */
  public ReplacedTables(Database database, Compactor compactor) {
    this.database = database;
    this.compactor = compactor;
  }

  /**
   * Returns whether there are tables to {@link #remove}. Lists the files. The tables that a
   * compaction is writing look the same, but grow: call this some seconds apart.
   */
  public boolean check() {
    long now = database.temporaryBytes();
    if (now != bytes) {
      bytes = now;
      cursorsHaveEnded = database.endOfOpenCursors();
      wasTried = false;
      return false;
    }
    return bytes >= MIN_BYTES && !wasTried && cursorsHaveEnded.getAsBoolean();
  }

  /** Removes the replaced tables, which also merges the newest rows into the tables. */
  public void remove() throws IOException {
    wasTried = true;
    compactor.removeOldTables();
  }
}
