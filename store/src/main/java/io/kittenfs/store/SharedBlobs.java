package io.kittenfs.store;

import io.kittenfs.leveldb.Database;
import io.kittenfs.log.BatchApplier;
import io.kittenfs.log.LogPosition;
import io.kittenfs.model.Key;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.blob.BlobFiles;
import io.kittenfs.store.blob.BlobReader;
import io.kittenfs.store.blob.BlobReaper;
import io.kittenfs.store.blob.IncomingBlobs;
import io.kittenfs.store.blob.PartAssembly;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.BlobId;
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
  private final IncomingBlobs receiver;
  private final BlobReaper reaper;
  private final StoreReader reader;
  private final PartAssembly assembly;

  SharedBlobs(
      Database database,
      BlobFiles files,
      IncomingBlobs receiver,
      BlobReaper reaper,
      StoreReader reader,
      PartAssembly assembly) {
    this.assembly = assembly;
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
  public Optional<Boolean> hasFileOf(Key key) {
    return reader.recordInThisCopy(key.hash()).flatMap(StoredRecord::blob).map(files::has);
  }

  /** Creates the files that the leader names. */
  public IncomingBlobs incoming() {
    return receiver;
  }

  /** As {@link PartAssembly#join}. */
  public boolean join(BlobContent whole, List<BlobContent> parts) {
    return assembly.join(whole, parts);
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
   * Whether this copy has applied a log entry, and no record here names the file. False while this
   * copy does not have the entry, or if its log has been replaced since.
   */
  public boolean hasDropped(BlobId id, LogPosition entry) {
    LogPosition here = BatchApplier.appliedPosition(database::get);
    boolean hasEntry = here.term() >= entry.term() && here.index() >= entry.index();
    return hasEntry && !reaper.isStillNeeded(id);
  }

  /**
   * Removes a file that another copy sent and that will have no record, unless a record here names
   * it.
   */
  public void discard(BlobId id) {
    reaper.discard(id);
  }
}
