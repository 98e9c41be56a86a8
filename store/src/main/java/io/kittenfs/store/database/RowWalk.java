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
  private byte[] next;

  public RowWalk(Database database, byte[] prefix) {
    this.database = database;
    this.prefix = prefix;
    this.next = prefix;
  }

  /** Skips the rows up to and including a key. */
  public void skipThrough(byte[] key) {
    byte[] after = Bytes.concat(key, new byte[1]);
    if (next != null && Arrays.compareUnsigned(after, next) > 0) {
      next = after;
    }
  }

  /** Another walk from the same place. */
  public RowWalk copy() {
    RowWalk copy = new RowWalk(database, prefix);
    copy.next = next;
    return copy;
  }

  public boolean hasEnded() {
    return next == null;
  }

  /**
   * Reads the next rows.
   *
   * @param row reads the row under a cursor, and returns whether this step goes on
   */
  public void step(Predicate<Cursor> row) {
    try (Cursor cursor = database.cursor()) {
      cursor.seek(next);
      for (int rows = 0; rows < MAX_ROWS_PER_STEP; rows++) {
        if (!cursor.nextWithin(prefix)) {
          next = null;
          return;
        }
        // The first possible key after this one.
        next = Bytes.concat(cursor.key(), new byte[1]);
        if (!row.test(cursor)) {
          return;
        }
      }
    }
  }
}
