package io.kittenfs.store;

import io.kittenfs.leveldb.Database;
import io.kittenfs.log.BatchApplier;
import io.kittenfs.log.LogPosition;
import io.kittenfs.model.Key;
import io.kittenfs.model.ValueSource;
import io.kittenfs.model.VersionId;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.blob.BlobFiles;
import io.kittenfs.store.blob.BlobKeeper;
import io.kittenfs.store.blob.BlobReader;
import io.kittenfs.store.blob.BlobReaper;
import io.kittenfs.store.blob.IncomingBlobs;
import io.kittenfs.store.blob.LinkableFiles;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.store.blob.PartAssembly;
import io.kittenfs.store.blob.StagedValues;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.store.value.StagedValue;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;

/**
 * The files of large values that the copies of a store send each other, or that values share. Works
 * on any copy, whether or not it leads. Thread-safe.
 */
public final class SharedBlobs {
  private final Database database;
  private final BlobFiles files;
  private final StagedValues values;
  private final BlobKeeper keeper;
  private final BlobReaper reaper;
  private final StoreReader reader;
  private final PartAssembly assembly;

  SharedBlobs(
      Database database,
      BlobFiles files,
      StagedValues values,
      BlobKeeper keeper,
      BlobReaper reaper,
      StoreReader reader,
      PartAssembly assembly) {
    this.assembly = assembly;
    this.database = database;
    this.files = files;
    this.values = values;
    this.keeper = keeper;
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
    return values.incoming();
  }

  /** As {@link PartAssembly#join}. */
  public boolean join(BlobContent whole, List<BlobContent> parts) {
    return assembly.join(whole, parts);
  }

  /**
   * Opens the source of a copy operation, if its file is here. Does not wait for other nodes. The
   * caller closes it.
   */
  public Optional<OpenValue> openSource(ValueSource.Copied source) {
    return recordOf(source).flatMap(keeper::openIfHere);
  }

  /** The files here that a copy operation can link. Does not wait for other nodes. */
  public Optional<LinkableFiles> linkableFiles(ValueSource.Copied source) {
    return recordOf(source)
        .flatMap(record -> keeper.linkableFiles(record, source.offset(), source.length()));
  }

  private Optional<StoredRecord> recordOf(ValueSource.Copied source) {
    Key key = Key.of(source.key());
    Optional<StoredRecord> record =
        source.version() == null
            ? reader.recordInThisCopy(key.hash())
            : reader
                .entryWithinRead(
                    key,
                    (history, _) ->
                        history.find(VersionId.of(source.version()), KeyHistory.ALL_LAYERS))
                .map(HistoryEntry::recordForReaders);
    return record.filter(it -> it.metadata().digest().toString().equals(source.sha256()));
  }

  /** As {@link StagedValues#link}; only on the copy that leads. */
  public Optional<StagedValue> stageLinks(
      ValueSource.Copied source, LinkableFiles sourceFiles, byte[] digest) {
    return values.link(source, sourceFiles, digest);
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
