package io.kittenfs.store.record;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import com.google.common.primitives.Bytes;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.bucket.Quota;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.bucket.WriteRules;
import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The formats of the rows of buckets: format(1), then numbers of eight bytes. */
public final class BucketRows {
  private static final byte FORMAT = 1;
  private static final int QUOTA_BYTES = 1 + 2 * Long.BYTES;

  private static final int LOCK_BYTES = 2 + 2 * Integer.BYTES;

  /** A setting is written as its index in its list, so add new ones at the end. */
  private static final ImmutableList<Versioning> VERSIONING =
      ImmutableList.of(Versioning.OFF, Versioning.ENABLED, Versioning.SUSPENDED);

  private static final ImmutableList<ObjectLock.Mode> MODES =
      ImmutableList.of(ObjectLock.Mode.GOVERNANCE, ObjectLock.Mode.COMPLIANCE);

  private BucketRows() {}

  /** The row of a bucket's counters. Overhead bytes are left out if there are none. */
  public static byte[] encode(Usage usage) {
    ByteBuffer row =
        ByteBuffer.allocate(1 + (usage.overheadBytes() == 0 ? 6 : 7) * Long.BYTES)
            .put(FORMAT)
            .putLong(usage.objects())
            .putLong(usage.bytes())
            .putLong(usage.heldBytes())
            .putLong(usage.uploadBytes())
            .putLong(usage.versions())
            .putLong(usage.versionBytes());
    return (row.hasRemaining() ? row.putLong(usage.overheadBytes()) : row).array();
  }

  /**
   * The row with the rules of a bucket: its quota, its versioning(1), and with object lock the
   * mode(1) of its default, which is 0 for none, days(4), years(4) and whether it renews(1).
   */
  public static byte[] encode(WriteRules rules, String bucket) {
    Quota quota = rules.quotas().getOrDefault(bucket, Quota.NONE);
    LockRule lock = rules.locks().getOrDefault(bucket, LockRule.OFF);
    ByteBuffer row =
        ByteBuffer.allocate(QUOTA_BYTES + 1 + (lock.enabled() ? LOCK_BYTES : 0))
            .put(FORMAT)
            .putLong(quota.maxBytes())
            .putLong(quota.maxObjects())
            .put(
                (byte) VERSIONING.indexOf(rules.versioning().getOrDefault(bucket, Versioning.OFF)));
    if (lock.enabled()) {
      row.put((byte) (lock.mode() == null ? 0 : MODES.indexOf(lock.mode()) + 1))
          .putInt(lock.days())
          .putInt(lock.years())
          .put((byte) (lock.renews() ? 1 : 0));
    }
    return row.array();
  }

  /** Reads the lock rule from the row with a bucket's rules. */
  public static LockRule decodeLockRule(byte[] row) {
    if (row == null || row.length <= QUOTA_BYTES + 1) {
      return LockRule.OFF;
    }
    ByteBuffer in = ByteBuffer.wrap(row, QUOTA_BYTES + 1, LOCK_BYTES);
    int mode = in.get();
    return new LockRule(
        true, mode == 0 ? null : MODES.get(mode - 1), in.getInt(), in.getInt(), in.get() != 0);
  }

  /** Reads counters; null stands for a bucket that holds nothing. */
  public static Usage usage(byte[] row) {
    if (row == null) {
      return Usage.ZERO;
    }
    ByteBuffer in = bufferAfterFormatByte(row);
    LongSupplier next = () -> in.hasRemaining() ? in.getLong() : 0;
    return new Usage(
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        next.getAsLong(),
        next.getAsLong(),
        next.getAsLong());
  }

  /** Reads a quota; null stands for none. */
  public static Quota quota(byte[] row) {
    if (row == null) {
      return Quota.NONE;
    }
    ByteBuffer in = bufferAfterFormatByte(row);
    return new Quota(in.getLong(), in.getLong());
  }

  /** Reads the versioning from the row with a bucket's rules. */
  public static Versioning versioning(byte[] row) {
    return row == null || row.length == QUOTA_BYTES
        ? Versioning.OFF
        : VERSIONING.get(row[QUOTA_BYTES]);
  }

  /**
   * Reads the write rules from a store's resident rows, which are the rows that it also keeps in
   * memory.
   */
  public static WriteRules rules(NavigableMap<byte[], byte[]> residentRows) {
    long version = new StoreView(residentRows::get).rulesVersion();
    return rules(version, rowsByBucket(residentRows, RowKeys.bucketRules("")))
        .withEvents(
            version,
            Maps.transformValues(
                rowsByBucket(residentRows, RowKeys.eventFilters("")),
                row -> Formats.decode(row, EventRows::filters)));
  }

  private static SortedMap<String, byte[]> rowsByBucket(
      NavigableMap<byte[], byte[]> residentRows, byte[] prefix) {
    SortedMap<String, byte[]> rows = new TreeMap<>();
    residentRows
        .subMap(prefix, Bytes.concat(prefix, new byte[] {(byte) 0xff}))
        .forEach((key, row) -> rows.put(RowKeys.bucketOf(key, prefix), row));
    return rows;
  }

  /** The rules in these rows, by bucket. */
  public static WriteRules rules(long version, SortedMap<String, byte[]> rows) {
    return new WriteRules(
        version,
        Maps.filterValues(
            Maps.transformValues(rows, row -> Formats.decode(row, BucketRows::quota)),
            quota -> !quota.equals(Quota.NONE)),
        Maps.filterValues(
            Maps.transformValues(rows, row -> Formats.decode(row, BucketRows::versioning)),
            state -> state != Versioning.OFF),
        Maps.filterValues(
            Maps.transformValues(rows, row -> Formats.decode(row, BucketRows::decodeLockRule)),
            LockRule::enabled));
  }

  private static ByteBuffer bufferAfterFormatByte(byte[] row) {
    ByteBuffer in = ByteBuffer.wrap(row);
    Formats.check(in.get(), FORMAT);
    return in;
  }
}
