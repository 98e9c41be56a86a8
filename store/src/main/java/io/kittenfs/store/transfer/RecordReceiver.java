package io.kittenfs.store.transfer;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.ValueDigests;
import io.kittenfs.store.blob.StagedValues;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.command.IncomingRecord;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.record.TransferFormat;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.value.StagedValue;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Receives the stream of a {@link StoreExport} and passes it on in batches that fit into one
 * command. Values are staged before the command that names them. Not thread-safe.
 */
public final class RecordReceiver implements Closeable {
  private static final int BATCH_RECORDS = 512;

  /**
   * The size in bytes at which a batch is complete. The command that writes a batch is the largest
   * command of a store, and stays below 328 KiB: it has this size plus one more record, which takes
   * less than 72 KiB with its key, its fields and a value of {@link
   * StoreOptions#DEFAULT_INLINE_MAX}. A put is smaller: it has one such record, and a condition
   * from a header of at most 16 KiB.
   */
  private static final long BATCH_BYTES = 256 << 10;

  private final StagedValues values;
  private final Consumer<List<IncomingRecord>> writer;
  private final List<IncomingRecord> batch = new ArrayList<>();
  private long batchBytes;

  /**
   * @param writer stores a batch. If it throws, nothing of the batch was stored, unless the outcome
   *     is unknown
   */
  public RecordReceiver(StagedValues values, Consumer<List<IncomingRecord>> writer) {
    this.values = values;
    this.writer = writer;
  }

  /**
   * Receives a complete stream.
   *
   * @throws IOException when the stream breaks off
   * @throws KittenException BAD_GATEWAY when it is damaged, DISK_FULL when there is no room
   */
  public void readFrom(InputStream stream) throws IOException {
    DataInputStream in = new DataInputStream(stream);
    TransferFormat.readStart(in);
    long records = 0;
    long bytes = 0;
    TransferFormat.Item item = TransferFormat.read(in);
    while (!(item instanceof TransferFormat.End)) {
      if (item instanceof TransferFormat.Header header) {
        StoredRecord record = receive(in, header);
        addToBatch(IncomingRecord.of(header.layer(), record));
        records++;
        bytes += header.metadata().size();
      } else if (item instanceof TransferFormat.RecordWithLostValue lost) {
        Metadata metadata = lost.header().metadata();
        StagedValue missing = values.withoutFile(metadata.size(), metadata.digest().asBytes());
        // Write this record in a batch of its own, since it has no file to stage.
        write();
        writer.accept(
            List.of(IncomingRecord.of(lost.header().layer(), new StoredRecord(metadata, missing))));
        records++;
        bytes += metadata.size();
      } else if (item instanceof TransferFormat.Removal removal) {
        addToBatch(IncomingRecord.removal(removal.hash()));
      }
      item = TransferFormat.read(in);
    }
    write();
    if (!item.equals(new TransferFormat.End(records, bytes))) {
      throw TransferFormat.damaged();
    }
  }

  private void addToBatch(IncomingRecord incoming) {
    batch.add(incoming);
    // Large values count as well, although their bytes are not in the batch: after a failure,
    // everything that was received but not stored is sent again.
    batchBytes += Math.max(incoming.weight(), incoming.size());
    if (batch.size() == BATCH_RECORDS || batchBytes >= BATCH_BYTES) {
      write();
    }
  }

  private StoredRecord receive(DataInputStream in, TransferFormat.Header header)
      throws IOException {
    long size = header.metadata().size();
    try (ValueWriter value = values.newValue()) {
      value.useSha256(ValueDigests.isSha256(header.metadata().digest()));
      value.expect(size);
      byte[] buffer = new byte[(int) Math.min(64 << 10, Math.max(1, size))];
      long left = size;
      while (left > 0) {
        int read = in.read(buffer, 0, (int) Math.min(buffer.length, left));
        if (read < 0) {
          throw new EOFException("the stream ends inside a value");
        }
        value.write(buffer, 0, read);
        left -= read;
      }
      return new StoredRecord(header.metadata(), value.finish(header.metadata().digest()));
    }
  }

  private void write() {
    if (batch.isEmpty()) {
      return;
    }
    values.checkSpace();
    stagedValues().forEach(values::replicate);
    stagedValues().forEach(values::checkFresh);
    try {
      writer.accept(List.copyOf(batch));
    } catch (KittenException e) {
      if (e.code() == ErrorCode.OUTCOME_UNKNOWN) {
        // The batch may have been stored, so its blob files must not be deleted now. If no record
        // refers to them, the search for orphaned files removes them later.
        endStaging();
      }
      throw e;
    }
    endStaging();
    batchBytes = 0;
  }

  private void endStaging() {
    stagedValues().forEach(values::endStaging);
    batch.clear();
  }

  private Stream<StagedValue> stagedValues() {
    return batch.stream()
        .flatMap(incoming -> incoming.record().stream())
        .map(record -> (StagedValue) record.value());
  }

  /** Removes the files of values that were received but not stored. Idempotent. */
  @Override
  public void close() {
    stagedValues().forEach(values::discard);
    batch.clear();
  }
}
