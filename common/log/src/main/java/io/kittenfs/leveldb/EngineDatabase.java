package io.kittenfs.leveldb;

import java.io.Closeable;
import java.io.IOException;

/**
 * An open database of an {@link Engine}: a sorted map whose writes go to a log first, and from time
 * to time to a new log. Many threads may use it, but the caller runs one write at a time, closes
 * the iterators before the database, and does not use it during or after the close. Reads throw a
 * RuntimeException when the database fails.
 */
public interface EngineDatabase extends Closeable {
  /** The value under this key, or null. */
  byte[] get(byte[] key);

  /**
   * Writes the changes in one atomic step.
   *
   * @param sync whether the log of this write must survive a loss of power when this returns
   * @return whether this is the first write to a new log. LevelDB does not sync the previous log,
   *     even with {@code sync} (google/leveldb issue 193), so a loss of power could take the end of
   *     that log and leave these changes: the caller must {@link #sync} before the next write.
   * @throws IOException when it is unknown whether the changes were written
   */
  boolean write(Changes writes, boolean sync) throws IOException;

  /** A consistent view of all entries as of now, before the first key. The caller closes it. */
  EngineIterator iterator();

  /**
   * Makes all earlier writes survive a loss of power, in whichever log they are.
   *
   * @throws IOException when the disk fails
   */
  void sync() throws IOException;

  /** The size on the disk in bytes; 0 when it cannot be determined. */
  long diskBytes();

  /** The size of the newest log in bytes. Its rows are in no table yet. */
  long logBytes();

  /** The size of the tables that a compaction is writing, or has replaced. Lists the files. */
  long temporaryBytes();

  /** About how many bytes the tables of a level have. */
  long levelBytes(int level);

  /** About how many bytes the tables have for a range, with dead rows. */
  long tableBytes(KeyRange range);

  /**
   * Begins a new log, writes the rows of the old one to a table, and merges the tables of a range
   * down to the lowest level that has any. Writes may run meanwhile, another compaction may not.
   *
   * @throws IOException when it fails; a failure may also show only at the next write
   */
  void compact(KeyRange range) throws IOException;

  /**
   * Whether the power may have failed while this database was last open. Its newest unsynced writes
   * are then lost, but no earlier write.
   */
  boolean isAfterPowerLoss();

  /** Syncs everything and closes. */
  @Override
  void close() throws IOException;
}
