package io.kittenfs.store.maintenance;

import com.google.common.collect.Ordering;
import com.google.common.primitives.UnsignedBytes;
import com.google.common.util.concurrent.RateLimiter;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.model.Key;
import io.kittenfs.model.ValueDigests;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.blob.BlobFiles;
import io.kittenfs.store.blob.BlobKeeper;
import io.kittenfs.store.blob.BlobReader;
import io.kittenfs.store.database.Damage;
import io.kittenfs.store.database.RowWalk;
import io.kittenfs.store.database.StoreDatabases;
import io.kittenfs.store.maintenance.VerificationProgress.Stage;
import io.kittenfs.store.record.Counters;
import io.kittenfs.store.record.Formats;
import io.kittenfs.store.record.GenerationState;
import io.kittenfs.store.record.NameEntry;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.InlineValue;
import io.kittenfs.store.value.ValueRow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and checks all data of a store, starting at the saved position: the checksums of the
 * database for each row, the counters of each generation against its records, and the SHA-256 of
 * each value. Reports damaged rows to {@link Damage}, and damaged files to the {@link BlobKeeper}.
 * Used by one thread.
 */
final class VerificationPass {
  private static final Logger LOGGER = LoggerFactory.getLogger(VerificationPass.class);

  /**
   * Generations with more bytes in the database are not compared with their counters, because that
   * needs a long-lived cursor; see {@link RowWalk}.
   */
  private static final long MAX_BYTES_FOR_COUNTER_CHECK = 1L << 30;

  private static final int BUFFER_BYTES = 64 << 10;

  private final Database database;
  private final StoreDatabases databases;
  private final BlobFiles files;
  private final BlobKeeper blobs;
  private final Damage damage;
  private final VerificationProgress progress;
  private final Runnable checkUsage;
  private final RateLimiter limiter;
  private final BooleanSupplier closed;

  VerificationPass(
      Database database,
      StoreDatabases databases,
      BlobFiles files,
      BlobKeeper blobs,
      Damage damage,
      VerificationProgress progress,
      Runnable checkUsage,
      long bytesPerSecond,
      BooleanSupplier closed) {
    this.database = database;
    this.databases = databases;
    this.files = files;
    this.blobs = blobs;
    this.damage = damage;
    this.progress = progress;
    this.checkUsage = checkUsage;
    this.limiter = RateLimiter.create((double) bytesPerSecond);
    this.closed = closed;
  }

  private boolean isClosed() {
    return closed.getAsBoolean();
  }

  /**
   * Continues the current verification until it is complete, damage stops it, or the store closes.
   */
  void run() {
    if (!canReadTables()) {
      progress.abandon();
    } else if (!readsWithoutDamage(this::verifyAllStages)) {
      progress.abandon();
      // Rows behind one that cannot be read may still be readable.
      boolean _ = readsWithoutDamage(this::verifyRecordsByKey);
    }
  }

  /** Runs one step of a stage, unless that was done before a restart. */
  private void runUnlessPassed(Stage stage, byte[] itemKey, Runnable work) {
    if (!isClosed() && !progress.hasPassed(stage, itemKey)) {
      work.run();
      recordProgress(stage, itemKey);
    }
  }

  /** Records progress, unless the store is closing: the work may then have been interrupted. */
  private void recordProgress(Stage stage, byte[] itemKey) {
    if (!isClosed()) {
      progress.markVerifiedUpTo(stage, itemKey);
    }
  }

  /**
   * Reads the files of the database directly first. The native engine maps them into memory, where
   * an unreadable sector would crash the process.
   */
  private boolean canReadTables() {
    try {
      for (Path table :
          Ordering.natural().onResultOf(Path::getFileName).sortedCopy(databases.liveTables())) {
        byte[] name = table.getFileName().toString().getBytes(StandardCharsets.UTF_8);
        if (!progress.hasPassed(Stage.TABLES, name)) {
          try (FileChannel file = FileChannel.open(table)) {
            read(file, bytes -> {});
          } catch (NoSuchFileException e) {
            // A compaction has moved the rows of this table to a newer file.
          }
          recordProgress(Stage.TABLES, name);
        }
      }
      return true;
    } catch (IOException e) {
      damage.recordDamage("a file of the database cannot be read: " + e);
      return false;
    }
  }

  /** Reads a file to its end, or until this is closed. */
  private void read(ReadableByteChannel file, Consumer<ByteBuffer> chunkConsumer)
      throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    while (!isClosed() && file.read(buffer) >= 0) {
      var _ = limiter.acquire(Math.max(1, buffer.position()));
      chunkConsumer.accept(buffer.flip());
      buffer.clear();
    }
  }

  /** Returns whether all rows could be read; records any problem as damage. */
  private boolean readsWithoutDamage(Runnable reading) {
    try {
      return damage.recordReadFailures(() -> {
        reading.run();
        return true;
      });
    } catch (KittenException e) {
      if (e.code() != ErrorCode.UNAVAILABLE && e.code() != ErrorCode.INTERNAL) {
        throw e;
      }
      // UNAVAILABLE: the store was closed or replaced with another copy meanwhile.
      return e.code() == ErrorCode.UNAVAILABLE;
    }
  }

  private void verifyAllStages() {
    verifyAllCounters();
    runUnlessPassed(Stage.OTHER_ROWS, new byte[] {0}, checkUsage);
    readOtherRows();
    verifyValues();
    if (!isClosed()) {
      progress.finish();
      LOGGER.debug("Verified all data on the disk");
    }
  }

  private void verifyValues() {
    NavigableMap<byte[], StoredRecord> large = new TreeMap<>(Arrays::compareUnsigned);
    readUnverifiedRows(
        Stage.VALUES,
        RowKeys.records(),
        cursor -> {
          StoredRecord record = Formats.decode(cursor.value(), StoredRecord::decode);
          if (record.blob().isPresent()) {
            large.put(cursor.key(), record);
          } else if (!isSmallValueWhole(record, cursor::getAndStay)) {
            damage.recordDamagedValue(record);
          }
        },
        () -> {
          large.forEach(
              (row, record) -> runUnlessPassed(Stage.VALUES, row, () -> verifyLargeValue(record)));
          large.clear();
        });
  }

  /** Reads each record by its key, to find out which keys have unreadable records. */
  private void verifyRecordsByKey() {
    Map<Key, NameEntry> some = new LinkedHashMap<>();
    readInBatches(
        new RowWalk(database, RowKeys.names()),
        cursor ->
            some.put(
                Key.ofUtf8(RowKeys.withoutFamily(cursor.key())),
                Formats.decode(cursor.value(), NameEntry::decode)),
        () -> {
          some.forEach(this::verifyRecordsOfKey);
          some.clear();
        });
  }

  private void verifyRecordsOfKey(Key key, NameEntry name) {
    for (int generation : name.generations()) {
      if (isClosed()) {
        return;
      }
      try {
        verifyRecord(RowKeys.record(name.slot(), generation, key.hash()));
      } catch (KittenException e) {
        if (e.code() != ErrorCode.INTERNAL) {
          throw e;
        }
        damage.recordUnreadable(key);
      }
    }
  }

  private void verifyRecord(byte[] databaseKey) {
    byte[] row = database.get(databaseKey);
    if (row == null) {
      return;
    }
    var _ = limiter.acquire(row.length);
    StoredRecord record = Formats.decode(row, StoredRecord::decode);
    if (record.blob().isPresent()) {
      verifyLargeValue(record);
    } else if (!isSmallValueWhole(record, this::readableRow)
        // Otherwise the value was removed with its record.
        && Arrays.equals(row, database.get(databaseKey))) {
      damage.recordDamagedValue(record);
    }
  }

  /** The value of a row; null if it is missing, or cannot be read. */
  private byte[] readableRow(byte[] databaseKey) {
    try {
      return database.get(databaseKey);
    } catch (KittenException e) {
      if (e.code() != ErrorCode.INTERNAL) {
        throw e;
      }
      return null;
    }
  }

  private void verifyAllCounters() {
    for (byte[] row : database.residentRows().keySet()) {
      if (row[0] == RowKeys.generations()[0]) {
        runUnlessPassed(
            Stage.COUNTERS,
            row,
            () -> verifyCounters(RowKeys.slotOf(row), RowKeys.generationOf(row)));
      }
    }
  }

  /** Compares the counters of a generation with its records, both as of one moment. */
  private void verifyCounters(int slot, int generation) {
    try (Cursor cursor = database.cursor()) {
      byte[] row = cursor.get(RowKeys.generation(slot, generation));
      Counters counted = Formats.decode(row, GenerationState::decode).counters();
      if (counted.bytes() - counted.blobBytes() > MAX_BYTES_FOR_COUNTER_CHECK) {
        return;
      }
      Counters held = Counters.ZERO;
      byte[] records = RowKeys.records(slot, generation);
      cursor.seek(records);
      while (cursor.nextWithin(records)) {
        if (isClosed()) {
          return;
        }
        throttleForRow(cursor);
        held = held.plus(Formats.decode(cursor.value(), StoredRecord::decode));
      }
      if (!counted.equals(held)) {
        damage.recordDamage(
            String.format(
                "part %d, generation %d: %d keys (%d bytes) counted, %d (%d bytes) found%s",
                slot,
                generation,
                counted.keys(),
                counted.bytes(),
                held.keys(),
                held.bytes(),
                counted.digest().equals(held.digest()) ? "" : ", with a different digest"));
      }
    }
  }

  private void throttleForRow(Cursor cursor) {
    var _ = limiter.acquire(Math.max(1, cursor.key().length + cursor.value().length));
  }

  /** Reads all rows but the records. Their content cannot be checked against anything. */
  private void readOtherRows() {
    byte[] families = RowKeys.diskFamilies().clone();
    UnsignedBytes.sort(families);
    for (byte family : families) {
      if (family != RowKeys.records()[0]) {
        readUnverifiedRows(Stage.OTHER_ROWS, new byte[] {family}, cursor -> {}, () -> {});
      }
    }
  }

  private boolean isSmallValueWhole(StoredRecord record, UnaryOperator<byte[]> rowLookup) {
    if (record.value() instanceof ValueRow row) {
      var _ = limiter.acquire(Math.toIntExact(row.size()));
    }
    return new StoreView(rowLookup).smallValueOf(record).filter(InlineValue::isWhole).isPresent();
  }

  /**
   * Reads the rows of a row family that this stage has not verified yet, in batches as {@link
   * #readInBatches} does, and records the progress after each batch.
   */
  private void readUnverifiedRows(
      Stage stage, byte[] familyPrefix, Consumer<Cursor> rowCheck, Runnable afterBatch) {
    if (progress.hasEnded(stage)) {
      return;
    }
    RowWalk walk = new RowWalk(database, familyPrefix);
    progress.lastVerifiedItemKey(stage).ifPresent(walk::skipThrough);
    AtomicReference<byte[]> last = new AtomicReference<>();
    readInBatches(
        walk,
        rowCheck.andThen(cursor -> last.set(cursor.key())),
        () -> {
          afterBatch.run();
          Optional.ofNullable(last.getAndSet(null))
              .ifPresent(place -> recordProgress(stage, place));
        });
  }

  /**
   * Reads all rows of a walk in small batches. Each batch has its own cursor, so the rows do not
   * come from a single snapshot.
   *
   * @param rowCheck checks the row under a cursor
   * @param afterBatch runs after every few rows, without an open cursor
   */
  private void readInBatches(RowWalk walk, Consumer<Cursor> rowCheck, Runnable afterBatch) {
    while (!walk.hasEnded() && !isClosed()) {
      walk.step(cursor -> {
        throttleForRow(cursor);
        rowCheck.accept(cursor);
        return !isClosed();
      });
      afterBatch.run();
    }
  }

  private void verifyLargeValue(StoredRecord record) {
    BlobContent blob = BlobContent.of(record).orElseThrow();
    BlobReader opened;
    try {
      opened = files.read(blob.id());
    } catch (NoSuchFileException e) {
      blobs.handleUnopenedFile(record);
      return;
    } catch (IOException e) {
      // For example because of too many open files, which does not mean that this one is damaged.
      LOGGER.error("Blob {} cannot be opened; the next check will try again", blob.id().hex(), e);
      return;
    }
    try (BlobReader file = opened) {
      if (!isWhole(blob, file)) {
        blobs.handleDamagedFile(record);
      }
    } catch (IOException e) {
      if (BlobReader.isDamage(e)) {
        LOGGER.warn("The check of blob {} failed: {}", blob.id().hex(), e.toString());
        blobs.handleDamagedFile(record);
      } else {
        LOGGER.error("Blob {} cannot be read; the next check will try again", blob.id().hex(), e);
      }
    }
  }

  /**
   * Whether the file of a blob is intact. If its check began before a restart, the rest is checked
   * by its checksums alone.
   */
  private boolean isWhole(BlobContent blob, BlobReader file) throws IOException {
    String name = blob.id().hex();
    long from = file.hasChecksums() ? Math.min(progress.verifiedBytes(name), file.size()) : 0;
    if (from > 0) {
      file.select(from, file.size() - from);
    }
    AtomicLong position = new AtomicLong(from);
    MessageDigest digest = ValueDigests.newDigest(ValueDigests.isSha256(blob.digest()));
    read(
        file,
        piece -> {
          progress.markVerifiedInFile(name, position.addAndGet(piece.remaining()));
          digest.update(piece);
        });
    return isClosed() || from > 0 || Arrays.equals(digest.digest(), blob.digest().asBytes());
  }
}
