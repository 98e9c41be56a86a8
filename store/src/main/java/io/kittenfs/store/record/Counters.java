package io.kittenfs.store.record;

import io.kittenfs.model.cluster.SlotDigest;
import java.nio.ByteBuffer;

/**
 * The counters of a generation. They are updated with each write, so that reading them never needs
 * a scan. Immutable.
 *
 * @param keys the number of records
 * @param bytes the sum of the sizes of their values
 * @param blobBytes the part of {@code bytes} that is in blob files
 * @param digestHigh the upper half of the sum, modulo 2^128, of the records' digests
 * @param digestLow the lower half of that sum
 */
public record Counters(long keys, long bytes, long blobBytes, long digestHigh, long digestLow) {
  /** The counters of a generation without records. */
  public static final Counters ZERO = new Counters(0, 0, 0, 0, 0);

  static final int ENCODED_BYTES = 5 * Long.BYTES;

  /** The counters with one more record. */
  public Counters plus(StoredRecord record) {
    return plus(of(record));
  }

  /** The counters without a record that they include. */
  public Counters minus(StoredRecord record) {
    Counters one = of(record);
    long borrow = Long.compareUnsigned(digestLow, one.digestLow) < 0 ? 1 : 0;
    return new Counters(
        keys - 1,
        bytes - one.bytes,
        blobBytes - one.blobBytes,
        digestHigh - one.digestHigh - borrow,
        digestLow - one.digestLow);
  }

  private static Counters of(StoredRecord record) {
    ByteBuffer digest = record.digest();
    long size = record.metadata().size();
    long inBlob = record.blob().isPresent() ? size : 0;
    return new Counters(1, size, inBlob, digest.getLong(), digest.getLong());
  }

  /** The sum of both. */
  public Counters plus(Counters other) {
    long sum = digestLow + other.digestLow;
    long carry = Long.compareUnsigned(sum, other.digestLow) < 0 ? 1 : 0;
    return new Counters(
        keys + other.keys,
        bytes + other.bytes,
        blobBytes + other.blobBytes,
        digestHigh + other.digestHigh + carry,
        sum);
  }

  /** For assertions: whether any set of records could have these counters. */
  public boolean isPossible() {
    return keys == 0 ? equals(ZERO) : keys > 0 && blobBytes >= 0 && bytes >= blobBytes;
  }

  /** The digest by which copies of a slot are compared. */
  public SlotDigest digest() {
    return new SlotDigest(keys, bytes, String.format("%016x%016x", digestHigh, digestLow));
  }

  void encode(ByteBuffer out) {
    out.putLong(keys).putLong(bytes).putLong(blobBytes).putLong(digestHigh).putLong(digestLow);
  }

  static Counters decode(ByteBuffer in) {
    return new Counters(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
  }
}
