package io.kittenfs.store.database;

import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.log.BatchApplier;
import java.io.Closeable;
import java.util.function.Function;

/**
 * A consistent view of a store. While it is open, the blobs in it stay, even if they are dropped.
 * Not thread-safe.
 */
public final class PinnedCursor implements Closeable {
  private final Cursor cursor;
  private final ExportPins pins;
  private final long position;
  private boolean closed;

  private PinnedCursor(Cursor cursor, ExportPins pins, long position) {
    this.cursor = cursor;
    this.pins = pins;
    this.position = position;
  }

  /**
   * Opens a view of the current content of this database, and passes it to a function that creates
   * its owner. The owner closes the view.
   */
  public static <T> T open(
      Database database, ExportPins pins, Function<PinnedCursor, T> createOwner) {
    PinnedCursor pinned = open(database, pins);
    try {
      return createOwner.apply(pinned);
    } catch (RuntimeException e) {
      pinned.close();
      throw e;
    }
  }

  private static PinnedCursor open(Database database, ExportPins pins) {
    // The index of a view can only be read from the view itself; until it is open, every blob is
    // pinned.
    pins.pin(ExportPins.INDEX_PINNING_ALL_BLOBS);
    try {
      Cursor cursor = database.cursor();
      try {
        long position = BatchApplier.lastCommandIndex(cursor::get);
        pins.pin(position);
        return new PinnedCursor(cursor, pins, position);
      } catch (RuntimeException e) {
        cursor.close();
        throw e;
      }
    } finally {
      pins.release(ExportPins.INDEX_PINNING_ALL_BLOBS);
    }
  }

  /** The view, which this object closes. */
  public Cursor view() {
    return cursor;
  }

  /** The command index of the view, which has every change up to it. */
  public long position() {
    return position;
  }

  /** Idempotent. */
  @Override
  public void close() {
    if (!closed) {
      closed = true;
      cursor.close();
      pins.release(position);
    }
  }
}
