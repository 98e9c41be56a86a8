package io.kittenfs.store.transfer;

import io.kittenfs.leveldb.Cursor;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.database.PinnedCursor;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Consumer;

/**
 * A consistent view of a whole store: every row, and every large value that a row names. While it
 * is open, none of their files is removed. {@link SnapshotInstall} creates another copy from it.
 * Not thread-safe.
 */
public final class StoreSnapshot implements Closeable {
  private final PinnedCursor pinned;
  private final Cursor cursor;

  /**
   * @param pinned is closed together with this snapshot
   */
  public StoreSnapshot(PinnedCursor pinned) {
    this.pinned = pinned;
    this.cursor = pinned.view();
  }

  /** Passes on each large value, with constant memory; reads every record. */
  public void forEachBlob(Consumer<BlobContent> consumer) {
    BlobContent.forEach(cursor, consumer);
  }

  /**
   * Writes all rows in {@link SnapshotFormat}, with constant memory.
   *
   * @throws IOException when the receiver fails; the stream then has no end mark
   */
  public void writeRows(OutputStream stream) throws IOException {
    SnapshotFormat.Writer out = new SnapshotFormat.Writer(new BufferedOutputStream(stream));
    cursor.seek(new byte[0]);
    while (cursor.next()) {
      out.write(cursor.key(), cursor.value());
    }
    out.end();
  }

  /** Idempotent. */
  @Override
  public void close() {
    pinned.close();
  }
}
