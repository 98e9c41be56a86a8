package io.kittenfs.store.transfer;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.IoAction;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.Changes;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.log.BatchApplier;
import io.kittenfs.log.LogPosition;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.blob.BlobFiles;
import io.kittenfs.store.blob.BlobReaper;
import io.kittenfs.store.blob.IncomingBlobs;
import io.kittenfs.store.database.StoreDatabases;
import io.kittenfs.store.record.Formats;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.value.BlobId;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Replaces the content of a store with a {@link StoreSnapshot} of another copy. The large values
 * come first, so that an interrupted transfer can continue. Then all rows are written to a new
 * database beside the one in use. At the end the store switches to the new database, without
 * interrupting reads. If anything fails before that, the store is unchanged. Used by one thread,
 * but the files may be received on many.
 */
public final class SnapshotInstall implements Closeable {
  private static final int BATCH_BYTES = 1 << 20;

  private final StoreDatabases databases;
  private final BlobFiles files;
  private final SpaceGuard space;
  private final IncomingBlobs receiver;
  private final DatabaseSwitchover switchover;
  private final Runnable onClose;

  /** Large values whose files are not needed, see {@link #skipBlob}. */
  private final Set<BlobId> skippedBlobs = ConcurrentHashMap.newKeySet();

  private StoreDatabases.NextDatabase nextDatabase;
  private boolean closed;

  /** Switches the store to the new database. */
  @FunctionalInterface
  public interface DatabaseSwitchover {
    /**
     * Switches to this complete database.
     *
     * @param check verifies that no file is missing; must run while no file is removed
     */
    void switchTo(StoreDatabases.NextDatabase whole, IoAction check) throws IOException;
  }

  /**
   * @param receiver receives large values
   * @param onClose called when this is closed
   */
  public SnapshotInstall(
      StoreDatabases databases,
      BlobFiles files,
      SpaceGuard space,
      IncomingBlobs receiver,
      DatabaseSwitchover switchover,
      Runnable onClose) {
    this.databases = databases;
    this.files = files;
    this.space = space;
    this.receiver = receiver;
    this.switchover = switchover;
    this.onClose = onClose;
  }

  /** Whether the complete file of this large value is here. */
  public boolean has(BlobContent blob) {
    return files.has(blob.id());
  }

  /**
   * Stores the bytes of a large value durably.
   *
   * @param bytes read to the end and closed
   * @throws KittenException BAD_GATEWAY when the bytes are damaged, DISK_FULL when there is no
   *     room, CONFLICT while another thread receives the same value; nothing is stored then
   * @throws IOException when the transfer breaks off
   */
  public void receive(BlobContent blob, InputStream bytes) throws IOException {
    receiver.receive(blob, () -> bytes);
  }

  /**
   * Receives all rows, and drops those that were received before.
   *
   * @throws KittenException BAD_GATEWAY when the stream is damaged, DISK_FULL when there is no room
   * @throws IOException when the stream breaks off, or the disk fails
   */
  public void receiveRows(InputStream stream) throws IOException {
    discardRows();
    skippedBlobs.clear();
    StoreDatabases.NextDatabase filling = databases.openNext();
    try {
      fill(filling.database(), new SnapshotFormat.Reader(new BufferedInputStream(stream)));
      nextDatabase = filling;
    } finally {
      if (nextDatabase == null) {
        databases.discard(filling);
      }
    }
  }

  private void fill(Database database, SnapshotFormat.Reader rows) throws IOException {
    Changes batch = new Changes();
    int bytes = 0;
    for (Optional<SnapshotFormat.Row> row = rows.next(); row.isPresent(); row = rows.next()) {
      byte[] value = row.get().value();
      batch.put(row.get().key(), value);
      bytes += row.get().key().length + value.length;
      if (bytes >= BATCH_BYTES) {
        write(database, batch);
        batch = new Changes();
        bytes = 0;
      }
    }
    write(database, batch);
  }

  /**
   * Does not sync: the rows are used only when they are complete, so one sync at the end is enough.
   */
  private void write(Database database, Changes batch) throws IOException {
    space.check(0);
    database.write(batch, false);
  }

  /** The position of the last entry of the replicated log that the received rows include. */
  public LogPosition position() {
    return BatchApplier.appliedPosition(receivedDatabase().database()::get);
  }

  /**
   * Continues without the file of a large value that the received rows name, because a later entry
   * of the log drops the value, or because no copy has the file of a locked version. Until that
   * entry is applied, reads of the value are refused with UNAVAILABLE.
   */
  public void skipBlob(BlobContent blob) {
    skippedBlobs.add(blob.id());
  }

  /** Whether, according to the received rows, this large value belongs to a locked version. */
  public boolean belongsToLockedVersion(BlobContent blob) {
    return BlobReaper.isLocked(receivedDatabase().database(), blob.id());
  }

  /** Passes on each large value that the received rows name and whose file is still needed. */
  public void forEachMissingBlob(Consumer<BlobContent> consumer) {
    try (Cursor cursor = receivedDatabase().database().cursor()) {
      BlobContent.forEach(
          cursor,
          blob -> {
            if (!has(blob) && !skippedBlobs.contains(blob.id())) {
              consumer.accept(blob);
            }
          });
    }
  }

  /**
   * Switches the store to the received content, durably. Call this while the store's log applies
   * nothing and does not lead. Reads continue, but open cursors end, see {@link Database#replace}.
   *
   * @throws KittenException CONFLICT while a large value is missing; nothing was changed
   * @throws IOException when the disk fails
   */
  public void finish() throws IOException {
    StoreDatabases.NextDatabase whole = receivedDatabase();
    switchover.switchTo(whole, () -> checkNoBlobIsMissing(whole.database()));
    nextDatabase = null;
  }

  private StoreDatabases.NextDatabase receivedDatabase() {
    if (nextDatabase == null) {
      throw new IllegalStateException("no rows were received");
    }
    return nextDatabase;
  }

  private void checkNoBlobIsMissing(Database rows) {
    try (Cursor cursor = rows.cursor()) {
      byte[] blobs = RowKeys.liveBlobs();
      cursor.seek(blobs);
      while (cursor.nextWithin(blobs)) {
        BlobId id = Formats.decode(RowKeys.withoutFamily(cursor.key()), BlobId::of);
        if (!files.has(id) && !skippedBlobs.contains(id)) {
          throw new KittenException(
              ErrorCode.CONFLICT,
              "The file " + id.hex() + " of a large value is missing; it must be received first.");
        }
      }
    }
  }

  private void discardRows() {
    if (nextDatabase != null) {
      StoreDatabases.NextDatabase discarded = nextDatabase;
      nextDatabase = null;
      databases.discard(discarded);
    }
  }

  /**
   * Drops the received rows unless {@link #finish} was called; the large values stay for the next
   * attempt. Idempotent.
   */
  @Override
  public void close() {
    if (!closed) {
      closed = true;
      try {
        discardRows();
      } finally {
        onClose.run();
      }
    }
  }
}
