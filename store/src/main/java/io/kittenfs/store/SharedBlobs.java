package io.kittenfs.store;

import io.kittenfs.error.KittenException;
import io.kittenfs.leveldb.Database;
import io.kittenfs.log.BatchApplier;
import io.kittenfs.log.LogPosition;
import io.kittenfs.model.Key;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.blob.BlobFiles;
import io.kittenfs.store.blob.BlobPeers;
import io.kittenfs.store.blob.BlobReader;
import io.kittenfs.store.blob.BlobReaper;
import io.kittenfs.store.blob.StagedValues;
import io.kittenfs.store.record.BlobId;
import io.kittenfs.store.record.StoredRecord;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;

/**
 * The files of large values that the copies of a store send each other. Works on any copy, whether
 * or not it leads. Thread-safe.
 */
public final class SharedBlobs {
  private final Database database;
  private final BlobFiles files;
  private final StagedValues receiver;
  private final BlobReaper reaper;
  private final StoreReader reader;

  SharedBlobs(
      Database database,
      BlobFiles files,
      StagedValues receiver,
      BlobReaper reaper,
      StoreReader reader) {
    this.database = database;
    this.files = files;
    this.receiver = receiver;
    this.reaper = reaper;
    this.reader = reader;
  }

  /**
   * Whether this copy has the file of a key's value; empty when the key is missing or its value
   * needs no file.
   */
  public Optional<Boolean> has(Key key) {
    return reader.copyOf(key.hash()).flatMap(StoredRecord::blob).map(files::has);
  }

  /**
   * Stores a file durably, which another copy sends. Does nothing if it is here already.
   *
   * @param sent the bytes of the file; opened at most once, and only if they can be stored; read to
   *     the end and closed
   * @throws KittenException BAD_GATEWAY when the bytes are damaged, DISK_FULL when there is no
   *     room, CONFLICT while another thread receives the same file; nothing is stored then
   * @throws IOException when the transfer breaks off
   */
  public void receive(BlobContent blob, BlobPeers.Source sent) throws IOException {
    receiver.receive(blob, sent);
  }

  /** As {@link StagedValues#join(BlobContent, List)}. */
  public boolean join(BlobContent blob, List<BlobId> parts) {
    return receiver.join(blob, parts);
  }

  /**
   * Opens a file for another copy; empty when it is missing here. The caller closes it.
   *
   * @throws IOException when the file cannot be read
   */
  public Optional<BlobReader> open(BlobId id) throws IOException {
    try {
      return Optional.of(files.read(id));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /**
   * Whether no record names a file, according to a copy that has this entry of the log. False while
   * this copy does not have the entry, or if its log has been replaced since.
   */
  public boolean hasDropped(BlobId id, LogPosition entry) {
    LogPosition here = BatchApplier.position(database::get);
    boolean hasEntry = here.term() >= entry.term() && here.index() >= entry.index();
    return hasEntry && !reaper.isNamed(id);
  }

  /**
   * Removes a file that another copy sent and that will have no record, unless a record here names
   * it.
   */
  public void discard(BlobId id) {
    reaper.discard(id);
  }
}
