package io.kittenfs.leveldb;

import io.kittenfs.error.KittenException;
import java.io.IOException;

/**
 * One pass over a family of rows (those whose keys have the same first byte), or a part of a
 * family, range by range. Reads the live rows of each range, and compacts the range if its tables
 * are larger than these rows need. Corrects the {@link DeadBytes} by what it finds. Not
 * thread-safe.
 */
public final class CompactionPass {
  private final Database database;
  private final Compactor compactor;
  private final byte family;
  private final boolean coversWholeFamily;
  private final double minDeadShare;
  private KeyRange remainingRange;
  private boolean hasBegun;
  private boolean hasWritten;

  /** The dead bytes that were counted before this pass, and that it has not freed. */
  private long expectedDeadBytes;

  /** The dead bytes in ranges that were not worth a compaction. */
  private long skippedDeadBytes;

  /**
   * The next key that may be live: no live row lies between the last range and this key. It is
   * remembered for the following ranges, because each search for the next live row makes LevelDB
   * read all dead rows before it.
   */
  private byte[] nextLiveKey;

  CompactionPass(Database database, Compactor compactor, KeyRange range, double minDeadShare) {
    this.database = database;
    this.compactor = compactor;
    this.family = range.from()[0];
    this.coversWholeFamily = range.isFamily();
    this.minDeadShare = minDeadShare;
    this.remainingRange = range;
    this.nextLiveKey = remainingRange.from();
  }

  /**
   * Runs the next step.
   *
   * @return whether the pass is complete
   * @throws KittenException INTERNAL when rows cannot be read; their range is not compacted
   */
  public boolean step() throws IOException {
    if (!hasBegun) {
      expectedDeadBytes = database.deadBytes().of(family);
      hasWritten = database.hasNewRows();
      compactor.flush();
      hasBegun = true;
      return false;
    }
    if (!remainingRange.isEmpty()) {
      KeyRange range = remainingRange.head(Compactor.MAX_STEP_BYTES, compactor::tableBytes);
      compactIfWorthIt(range);
      remainingRange = remainingRange.remainderAfter(range);
      return false;
    }
    if (hasWritten) {
      compactor.removeOldTables();
    }
    if (coversWholeFamily) {
      database.deadBytes().add(family, skippedDeadBytes - expectedDeadBytes);
    }
    return true;
  }

  private void compactIfWorthIt(KeyRange range) throws IOException {
    long size = compactor.tableBytes(range);
    long dead = Math.max(0, size - liveBytes(range));
    if (dead <= minDeadShare * size) {
      skippedDeadBytes += dead;
      return;
    }
    compactor.compact(range);
    hasWritten = true;
    long freed = Math.min(dead, expectedDeadBytes);
    expectedDeadBytes -= freed;
    database.deadBytes().add(family, -freed);
  }

  private long liveBytes(KeyRange range) {
    if (range.endsBefore(nextLiveKey)) {
      return 0;
    }
    TableSize size = new TableSize();
    try (Cursor cursor = database.cursor()) {
      cursor.seek(nextLiveKey);
      while (cursor.next()) {
        if (range.endsBefore(cursor.key())) {
          nextLiveKey = cursor.key();
          return size.bytes();
        }
        size.add(cursor.key(), cursor.value());
      }
    }
    nextLiveKey = remainingRange.to();
    return size.bytes();
  }
}
