package io.kittenfs.leveldb;

import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * Compacts a database in steps that need little room. Used by one thread at a time; at most one
 * exists for a database.
 */
public final class Compactor {
  /**
   * The maximum size of the range that one step compacts. It limits the free space that a step
   * needs, because LevelDB in Java rewrites a whole range before it removes any of its old tables.
   */
  static final long MAX_STEP_BYTES = 16 << 20;

  /**
   * The free space that one step needs. It exceeds the size of the step's range, because tables
   * that reach beyond the range are rewritten, too.
   */
  private static final long STEP_SPACE_BYTES = MAX_STEP_BYTES + (32 << 20);

  /** LevelDB compacts level 1 by itself down to 10 MiB; a level above this size shows a backlog. */
  private static final long MAX_FIRST_LEVEL_BYTES = 16 << 20;

  /**
   * The size that level 0 reaches in normal operation: three write buffers of the native engine.
   * LevelDB starts to merge them when the fourth is written.
   */
  private static final long NORMAL_LEVEL_ZERO_BYTES = 100 << 20;

  private static final KeyRange NO_ROWS = new KeyRange(new byte[1], new byte[1]);

  private final Database database;
  private BooleanSupplier oldTablesAreUnused = () -> true;

  /** Creates the compactor of an open database. */
  public Compactor(Database database) {
    this.database = database;
  }

  /** About how many bytes the tables have for a range, with dead rows. */
  public long tableBytes(KeyRange range) {
    return database.readFromEngine(engine -> engine.tableBytes(range));
  }

  /**
   * The size of the newest log and of the tables of level 0, which LevelDB will rewrite all at
   * once.
   */
  public long unmergedBytes() {
    return database.readFromEngine(engine -> engine.logBytes() + engine.levelBytes(0));
  }

  /**
   * How much free space the next step may take while it runs.
   *
   * @param liveBytes the size of the database without its dead rows
   */
  public long roomNeeded(long liveBytes) {
    long merged =
        Math.max(
            STEP_SPACE_BYTES,
            unmergedBytes() + database.readFromEngine(engine -> engine.levelBytes(1)));
    return Math.min(merged, liveBytes + database.readFromEngine(EngineDatabase::logBytes));
  }

  /**
   * Whether a cursor still keeps the tables that the last step replaced. Further steps would then
   * take space instead of freeing it.
   */
  public boolean isBlockedByCursor() {
    return !oldTablesAreUnused.getAsBoolean();
  }

  /**
   * Whether LevelDB is behind with its automatic compactions. The steps of this compactor take
   * precedence over those, so while new rows arrive, each step would need more room than the last.
   */
  public boolean isEngineCompactionBehind() {
    return database.hasNewRows()
        && database.readFromEngine(engine -> engine.levelBytes(1)) > MAX_FIRST_LEVEL_BYTES;
  }

  /**
   * How much more room than usual LevelDB's next merge will take, because writes are ahead of it.
   * Any thread may ask.
   */
  public long backlogBytes() {
    return Math.max(
        0, database.readFromEngine(engine -> engine.levelBytes(0)) - NORMAL_LEVEL_ZERO_BYTES);
  }

  /** Merges the newest rows into the tables. Writes nothing if there are none. */
  public void flush() throws IOException {
    if (database.hasNewRows()) {
      compact(NO_ROWS);
    }
  }

  /** Removes the tables that cursors have kept. LevelDB looks for them only after a compaction. */
  void removeOldTables() throws IOException {
    compact(NO_ROWS);
  }

  void compact(KeyRange range) throws IOException {
    database.compact(range);
    oldTablesAreUnused = database.whenOpenCursorsAreClosed();
  }

  /**
   * Creates a pass that removes the dead rows of a family, which is all rows whose keys begin with
   * this byte.
   *
   * @param minDeadShare ranges with a smaller share of dead bytes stay as they are
   */
  public CompactionPass newPass(byte family, double minDeadShare) {
    return new CompactionPass(database, this, KeyRange.ofFamily(family), minDeadShare);
  }

  /** Creates a pass that removes one long run of deleted rows, as found by {@link DeadRuns}. */
  public CompactionPass newPass(KeyRange deadRowRange) {
    return new CompactionPass(database, this, deadRowRange, 0);
  }
}
