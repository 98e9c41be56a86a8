package io.kittenfs.store.record;

import java.util.Arrays;

/**
 * How far a store has counted the usage of its buckets. A count walks through the database: it
 * removes the old counters, which come first, and then adds each record. Changes of records behind
 * it update the counters. Commands move it, so it is the same in all copies. Immutable.
 *
 * @param next the database key at which it goes on; shared, and also its row
 */
@SuppressWarnings("ArrayRecordComponent")
public record CountProgress(byte[] next) {
  /** A store that has never counted, as those of earlier releases. */
  public static final CountProgress NONE = new CountProgress(new byte[0]);

  /** After all rows. */
  public static final CountProgress COMPLETE = new CountProgress(new byte[] {(byte) 0xff});

  static CountProgress decode(byte[] row) {
    return row == null ? NONE : new CountProgress(row);
  }

  public boolean hasBegun() {
    return next.length > 0;
  }

  public boolean isComplete() {
    return Arrays.equals(next, COMPLETE.next);
  }

  /** Whether the counters include the row with this database key. */
  public boolean hasPassed(byte[] databaseKey) {
    return Arrays.compareUnsigned(databaseKey, next) < 0;
  }
}
