package io.kittenfs.store;

import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.store.record.RowKeys;

/** Counts the rows in a store's database. Thread-safe. */
final class StoreCounts {
  private final Database database;

  StoreCounts(Store store) {
    this.database = store.parts.database;
  }

  /**
   * The number of generations that still have records or are being filled; one per slot when all
   * are swept.
   */
  int generations() {
    return rows(RowKeys.generations());
  }

  /** The number of changes that are logged for moves; 0 when all moves have ended and are swept. */
  int changes() {
    return rows(RowKeys.changes());
  }

  /** The number of records with an expiry time. */
  int expiries() {
    return rows(RowKeys.expiries());
  }

  /** The number of large values whose files still exist although no record names them. */
  int droppedBlobs() {
    return rows(RowKeys.deadBlobs());
  }

  private int rows(byte[] family) {
    int rows = 0;
    try (Cursor cursor = database.cursor()) {
      cursor.seek(family);
      while (cursor.nextWithin(family)) {
        rows++;
      }
    }
    return rows;
  }
}
