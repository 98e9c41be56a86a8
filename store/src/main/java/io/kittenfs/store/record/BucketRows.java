package io.kittenfs.store.record;

import com.google.common.primitives.Bytes;
import io.kittenfs.model.Quota;
import io.kittenfs.model.Usage;
import io.kittenfs.model.WriteRules;
import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/** The formats of the rows of buckets: format(1), then numbers of eight bytes. */
public final class BucketRows {
  private static final byte FORMAT = 1;

  private BucketRows() {}

  /** The row of a bucket's counters. */
  public static byte[] encode(Usage usage) {
    return ByteBuffer.allocate(1 + 4 * Long.BYTES)
        .put(FORMAT)
        .putLong(usage.objects())
        .putLong(usage.bytes())
        .putLong(usage.heldBytes())
        .putLong(usage.uploadBytes())
        .array();
  }

  /** The row of a bucket's quota. */
  public static byte[] encode(Quota quota) {
    return ByteBuffer.allocate(1 + 2 * Long.BYTES)
        .put(FORMAT)
        .putLong(quota.maxBytes())
        .putLong(quota.maxObjects())
        .array();
  }

  /** Reads counters; null stands for a bucket that holds nothing. */
  public static Usage usage(byte[] row) {
    if (row == null) {
      return Usage.ZERO;
    }
    ByteBuffer in = open(row);
    return new Usage(in.getLong(), in.getLong(), in.getLong(), in.getLong());
  }

  /** Reads a quota; null stands for none. */
  public static Quota quota(byte[] row) {
    if (row == null) {
      return Quota.NONE;
    }
    ByteBuffer in = open(row);
    return new Quota(in.getLong(), in.getLong());
  }

  /** The rules among the resident rows of a store. */
  public static WriteRules rules(NavigableMap<byte[], byte[]> resident) {
    SortedMap<String, Quota> quotas = new TreeMap<>();
    byte[] prefix = RowKeys.quota("");
    resident
        .subMap(prefix, Bytes.concat(prefix, new byte[] {(byte) 0xff}))
        .forEach(
            (key, row) ->
                quotas.put(RowKeys.bucketOf(key, prefix), Formats.decode(row, BucketRows::quota)));
    return new WriteRules(new StoreView(resident::get).writeVersion(), quotas);
  }

  private static ByteBuffer open(byte[] row) {
    ByteBuffer in = ByteBuffer.wrap(row);
    Formats.check(in.get(), FORMAT);
    return in;
  }
}
