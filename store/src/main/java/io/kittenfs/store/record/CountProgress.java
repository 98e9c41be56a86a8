package io.kittenfs.store.record;

import java.util.Arrays;

/**
 * How far a store has counted the usage of its buckets. A count walks through the database: it
 * removes the old counters, which come first, and then adds each record. Changes of records that
 * the count has passed update the counters. Commands advance the count, so it is the same in all
 * copies. Immutable.
 *
 * @param next the database key at which the count goes on; shared. These bytes are also the stored
 *     form of the progress
 */
@SuppressWarnings("ArrayRecordComponent")
public record CountProgress(byte[] next) {
  /** The progress of a store that has never counted. */
  public static final CountProgress NONE = new CountProgress(new byte[0]);

  /** The progress after all rows. */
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
