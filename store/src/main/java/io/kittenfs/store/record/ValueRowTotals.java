package io.kittenfs.store.record;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * What a store knows of its {@link io.kittenfs.store.value.ValueRow}s without reading them.
 *
 * @param lastNumber the number of the newest row that was ever written; 0 before the first
 * @param bytes the sum of the sizes of the rows that exist
 */
public record ValueRowTotals(long lastNumber, long bytes) {
  /** The totals of a store that has not written any row yet. */
  public static final ValueRowTotals ZERO = new ValueRowTotals(0, 0);

  private static final byte FORMAT = 1;

  /** The totals with one more row, whose number is the new {@link #lastNumber}. */
  public ValueRowTotals plusRow(long size) {
    return new ValueRowTotals(lastNumber + 1, bytes + size);
  }

  public ValueRowTotals minusRow(long size) {
    return new ValueRowTotals(lastNumber, bytes - size);
  }

  public byte[] encode() {
    return ByteBuffer.allocate(1 + 2 * Long.BYTES)
        .put(FORMAT)
        .putLong(lastNumber)
        .putLong(bytes)
        .array();
  }

  static Optional<ValueRowTotals> decode(byte[] row) {
    if (row == null) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(row);
    Formats.check(in.get(), FORMAT);
    return Optional.of(new ValueRowTotals(in.getLong(), in.getLong()));
  }
}
