package io.kittenfs.store;

import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.log.CommandLog;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.store.database.SlotStatesCache;
import io.kittenfs.store.maintenance.GapUpdates;
import io.kittenfs.store.maintenance.RuleUpdates;
import io.kittenfs.store.record.BucketRows;
import io.kittenfs.store.record.Formats;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.wire.GapsPage;
import io.kittenfs.wire.UsagePage;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The usage and the gaps of the buckets in a store that leads. Thread-safe. */
public final class StoreBuckets {
  private final Database database;
  private final CommandLog log;
  private final RuleUpdates rules;
  private final GapUpdates gaps;
  private final QuotaGuard quotas;
  private final SlotStatesCache slotStates;

  StoreBuckets(RuleUpdates rules, GapUpdates gaps, QuotaGuard quotas, SlotStatesCache slotStates) {

    this.database = rules.database();
    this.log = rules.log();
    this.rules = rules;
    this.gaps = gaps;
    this.quotas = quotas;
    this.slotStates = slotStates;
  }

  /** Admits writes to buckets that have a quota. */
  public QuotaGuard quotas() {
    return quotas;
  }

  /**
   * The usage of buckets in this store, as of one moment. The store first adopts the latest bucket
   * rules of its worker.
   *
   * @param firstBucket the name of the first bucket to list
   */
  public UsagePage usage(String firstBucket, int limit) {
    log.requireLeader();
    rules.catchUp();
    // First: a write that ends meanwhile may be counted twice, but is never missed.
    Usage reserved = quotas.reserved(firstBucket);
    return log.read(() -> read(firstBucket, limit, reserved));
  }

  /** The gaps in this store's histories of the keys with a prefix. */
  public GapsPage gaps(String prefix) {
    log.requireLeader();
    gaps.catchUp();
    return log.read(() -> {
      try (Cursor cursor = database.cursor()) {
        // Read the slots first: a slot arrives after its gaps, so the gaps then cover all slots
        // that were read.
        List<SlotRange> owned = slotStates.of(cursor).owned();
        return new GapsPage(gaps.gapsUnderPrefix(prefix), owned);
      }
    });
  }

  private UsagePage read(String firstBucket, int limit, Usage reserved) {
    try (Cursor cursor = database.cursor()) {
      byte[] prefix = RowKeys.usage("");
      SortedMap<String, Usage> buckets = new TreeMap<>();
      String next = null;
      // Skip the empty name, which counts the keys outside all buckets.
      cursor.seek(firstBucket.isEmpty() ? nextPossibleKey(prefix) : RowKeys.usage(firstBucket));
      while (next == null && cursor.nextWithin(prefix)) {
        String name = RowKeys.bucketOf(cursor.key(), prefix);
        if (buckets.size() == limit) {
          next = name;
        } else {
          buckets.put(name, Formats.decode(cursor.value(), BucketRows::usage));
          // Seek instead of stepping: a step would pass each version of the row that LevelDB still
          // has, one for each write.
          cursor.seek(nextPossibleKey(cursor.key()));
        }
      }
      StoreView view = new StoreView(cursor::get);
      return new UsagePage(
          buckets,
          next,
          reserved,
          quotas.arrivingBytes(firstBucket),
          slotStates.of(cursor).owned(),
          view.rulesVersion(),
          view.countProgress().isComplete());
    }
  }

  private static byte[] nextPossibleKey(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }
}
