package io.kittenfs.store.command;

import static com.google.common.base.Verify.verify;

import io.kittenfs.log.Transaction;
import io.kittenfs.model.UploadName;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.record.ValueRowTotals;
import io.kittenfs.store.value.InlineValue;
import io.kittenfs.store.value.ValueRow;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the rows of values in step with the records that one command writes and removes. It acts
 * when the command ends, so a command can move a value from one record to another in either order,
 * and reads back each record as it wrote it. Not thread-safe.
 */
final class ValueRows {
  /**
   * Values up to this size stay in their records. They share a block of the database with the
   * record, so a second look-up would cost more than their compactions do.
   */
  static final int MAX_BYTES_IN_RECORD = 1 << 10;

  private final Transaction txn;
  private final StoreView view;

  /** The written records whose values belong in rows, by their database keys. */
  private final Map<ByteBuffer, StoredRecord> recordsToSplit = new LinkedHashMap<>();

  /** By the number of the row; without the rows that have as many records as before. */
  private final Map<Long, ChangeOfRecords> changes = new LinkedHashMap<>();

  /** How many records a row has gained; negative if it has lost some. */
  private record ChangeOfRecords(ValueRow row, int gained) {
    /** Null if the two cancel each other, which removes them from the map. */
    ChangeOfRecords plus(ChangeOfRecords other) {
      int sum = gained + other.gained;
      return sum == 0 ? null : new ChangeOfRecords(row, sum);
    }
  }

  ValueRows(Transaction txn, StoreView view) {
    this.txn = txn;
    this.view = view;
  }

  /** See {@link BeginValueRowsCommand}. */
  void begin() {
    if (view.valueRowTotals().isEmpty()) {
      txn.put(RowKeys.valueRowTotals(), ValueRowTotals.ZERO.encode());
      RowKeys.fence().forEach(key -> txn.put(key, new byte[0]));
    }
  }

  /** Notes that the record under a database key was written or removed. */
  void changed(byte[] recordKey, Optional<StoredRecord> before, Optional<StoredRecord> after) {
    before.ifPresent(record -> count(record, -1));
    after.ifPresent(record -> count(record, 1));
    after
        .filter(record -> belongsInRow(Layer.of(RowKeys.generationOf(recordKey)), record))
        .ifPresentOrElse(
            record -> recordsToSplit.put(ByteBuffer.wrap(recordKey), record),
            () -> recordsToSplit.remove(ByteBuffer.wrap(recordKey)));
  }

  private void count(StoredRecord record, int gained) {
    if (record.value() instanceof ValueRow row) {
      changes.merge(row.number(), new ChangeOfRecords(row, gained), ChangeOfRecords::plus);
    }
  }

  /** Commands read the values of the other layers and of uploads, so these stay in the record. */
  private static boolean belongsInRow(Layer layer, StoredRecord record) {
    return record.value() instanceof InlineValue inline
        && inline.length() > MAX_BYTES_IN_RECORD
        && KeyHistory.ALL_LAYERS.contains(layer)
        && UploadName.uploadIdIn(record.metadata().key()).isEmpty();
  }

  /** Deletes the rows that have lost their record, and moves the new values to rows. */
  void write() {
    if (!changes.isEmpty() || !recordsToSplit.isEmpty()) {
      view.valueRowTotals().ifPresent(this::write);
    }
  }

  private void write(ValueRowTotals before) {
    ValueRowTotals totals = before;
    for (ChangeOfRecords change : changes.values()) {
      verify(change.gained() == -1, "the row of a value must have only one record");
      ValueRow row = change.row();
      txn.deleteUnread(RowKeys.valueRow(row.number()), Math.toIntExact(row.size()));
      totals = totals.minusRow(row.size());
    }
    for (Map.Entry<ByteBuffer, StoredRecord> entry : recordsToSplit.entrySet()) {
      InlineValue value = (InlineValue) entry.getValue().value();
      totals = totals.plusRow(value.size());
      ValueRow row = new ValueRow(totals.lastNumber(), value.size(), value.digest());
      txn.put(
          RowKeys.valueRow(row.number()),
          Arrays.copyOfRange(value.array(), value.offset(), value.offset() + value.length()));
      txn.put(entry.getKey().array(), new StoredRecord(entry.getValue().metadata(), row).encode());
    }
    txn.put(RowKeys.valueRowTotals(), totals.encode());
  }
}
