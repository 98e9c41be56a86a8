package io.kittenfs.store.database;

import com.google.common.primitives.Bytes;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import java.util.Arrays;
import java.util.function.Predicate;

/**
 * Reads the rows with a prefix in steps, each with a new cursor: a long-lived one would keep
 * compaction from removing files. So it does not see the rows as of one moment. Not thread-safe.
 */
public final class RowWalk {
  /**
   * The maximum number of rows that one step reads. It also limits the size of a command that
   * removes the rows of one step.
   */
  public static final int MAX_ROWS_PER_STEP = 512;

  private final Database database;
  private final byte[] prefix;

  /** The key at which the next step begins; null after the last row. */
  private byte[] nextRowKey;

  public RowWalk(Database database, byte[] prefix) {
    this.database = database;
    this.prefix = prefix;
    this.nextRowKey = prefix;
  }

  /** Skips the rows up to and including a key. */
  public void skipThrough(byte[] key) {
    byte[] after = Bytes.concat(key, new byte[1]);
    if (nextRowKey != null && Arrays.compareUnsigned(after, nextRowKey) > 0) {
      nextRowKey = after;
    }
  }

  /** Another walk from the same place. */
  public RowWalk copy() {
    RowWalk copy = new RowWalk(database, prefix);
    copy.nextRowKey = nextRowKey;
    return copy;
  }

  public boolean hasEnded() {
    return nextRowKey == null;
  }

  /**
   * Reads the next rows.
   *
   * @param rowVisitor reads the row under a cursor, and returns whether this step goes on
   */
  public void step(Predicate<Cursor> rowVisitor) {
    try (Cursor cursor = database.cursor()) {
      cursor.seek(nextRowKey);
      for (int rows = 0; rows < MAX_ROWS_PER_STEP; rows++) {
        if (!cursor.nextWithin(prefix)) {
          nextRowKey = null;
          return;
        }
        // The first possible key after this one.
        nextRowKey = Bytes.concat(cursor.key(), new byte[1]);
        if (!rowVisitor.test(cursor)) {
          return;
        }
      }
    }
  }
}
