package io.kittenfs.store.command;

import io.kittenfs.log.Transaction;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.store.record.BucketRows;
import io.kittenfs.store.record.BucketShare;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.Overhead;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.record.UploadUsage;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Collects how one command changes the usage of buckets, and writes that at its end.
 *
 * <p>Records count from the moment they are written until they are removed, whatever becomes of
 * their generation. So a slot that moves counts on both sides until its old copy is swept, and no
 * step of a move needs to know which buckets a slot has.
 */
public class UsageChanges {
  private final Transaction txn;
  private final StoreView view;

  /** The changes by bucket. Sorted, so that all copies refuse for the same reason. */
  private final Map<String, Usage> changes = new TreeMap<>();

  private boolean enforcesQuotas;
  private boolean isUndo;

  /**
   * The bytes that the quota check deducts from the bucket's usage when this command stores a part
   * of an upload; see {@link PartKey#withQuotaCredit}.
   */
  private long quotaCreditBytes;

  public UsageChanges(Transaction txn) {
    this.txn = txn;
    this.view = new StoreView(txn::get);
  }

  /**
   * Makes {@link #write} refuse the command if it takes a bucket beyond its quota. Moves never call
   * this.
   */
  public void enforceQuotas() {
    enforcesQuotas = true;
  }

  /**
   * Turns the quota check on like {@link #enforceQuotas}, but with the limits that apply to an
   * undo; see {@link io.kittenfs.model.bucket.Quota#allowsUndo}.
   */
  protected void enforceQuotasOfUndo() {
    isUndo = true;
  }

  /**
   * Adds the effect of a written or removed record to the usage of its bucket, unless a running
   * recount has yet to reach the record.
   */
  void changed(
      int slot,
      int generation,
      KeyHash hash,
      Optional<StoredRecord> before,
      Optional<StoredRecord> after) {
    Layer layer = Layer.of(generation);
    if (BucketShare.countsAgainstQuota(layer)
        && view.countProgress().hasPassed(RowKeys.record(slot, generation, hash))) {
      before.ifPresent(record -> count(layer, record, false));
      after.ifPresent(record -> count(layer, record, true));
    }
  }

  /**
   * Updates the overhead bytes of a bucket for a record whose metadata has changed while its value
   * stayed the same.
   */
  void rewritten(int slot, int generation, KeyHash hash, StoredRecord before, StoredRecord after) {
    if (BucketShare.countsAgainstQuota(Layer.of(generation))
        && view.countProgress().hasPassed(RowKeys.record(slot, generation, hash))) {
      countOverhead(before, false);
      countOverhead(after, true);
    }
  }

  /** Adds the room that a record takes beside its value, or takes it off. */
  protected void countOverhead(StoredRecord record, boolean isAdded) {
    Overhead overhead = Overhead.of(record);
    if (!overhead.bucket().equals(BucketShare.NO_BUCKET)) {
      add(overhead.bucket(), isAdded ? overhead.usage() : overhead.usage().negated());
    }
  }

  /** Adds a record to the counters, or takes it off. */
  void count(Layer layer, StoredRecord record, boolean isAdded) {
    countOverhead(record, isAdded);
    BucketShare share = BucketShare.of(layer, record.metadata());
    Usage change = isAdded ? share.usage() : share.usage().negated();
    if (share.upload().isEmpty()) {
      add(share.bucket(), change);
      return;
    }
    if (isAdded) {
      quotaCreditBytes = quotaCreditOf(record.metadata());
    }
    add(BucketShare.NO_BUCKET, Usage.of(isAdded ? 1 : -1, 0));
    // A part that arrives after its upload was joined belongs to no object.
    changeUpload(
        share.upload().get(),
        share.bucket(),
        parts -> new UploadUsage(parts.bytes() + change.bytes(), parts.isJoined() && !isAdded));
  }

  /** See {@link #quotaCreditBytes}. */
  protected long quotaCreditOf(Metadata part) {
    return PartKey.quotaCreditOf(part.key(), part.fields());
  }

  /**
   * Stops counting the parts of a multipart upload against its bucket, because the command stores
   * the completed object, which counts instead.
   */
  void markUploadJoined(String upload, String bucket) {
    if (view.countProgress().hasPassed(RowKeys.records())) {
      changeUpload(upload, bucket, parts -> new UploadUsage(parts.bytes(), true));
    }
  }

  private void changeUpload(String upload, String bucket, UnaryOperator<UploadUsage> change) {
    UploadUsage before = view.uploadUsage(upload, bucket);
    UploadUsage after = change.apply(before);
    add(bucket, after.inBucket().minus(before.inBucket()));
    add(BucketShare.NO_BUCKET, after.outsideBuckets().minus(before.outsideBuckets()));
    if (after.bytes() != 0) {
      txn.put(RowKeys.uploadUsage(upload, bucket), after.encode());
    } else if (before.bytes() != 0) {
      txn.delete(RowKeys.uploadUsage(upload, bucket));
    }
  }

  private void add(String bucket, Usage change) {
    changes.merge(bucket, change, Usage::plus);
  }

  /**
   * Updates the counters.
   *
   * @throws io.kittenfs.error.Refusal QUOTA_EXCEEDED
   */
  void write() {
    changes.values().removeIf(Usage.ZERO::equals);
    changes.forEach((bucket, change) -> {
      Usage before = view.usage(bucket);
      if (isUndo) {
        view.quota(bucket).requireForUndo(bucket, before, change);
      } else if (enforcesQuotas) {
        view.quota(bucket).require(bucket, before.minus(Usage.of(0, quotaCreditBytes)), change);
      }
      // At least zero, because the counters may lack the overhead of records until a recount.
      Usage after =
          before
              .plus(change)
              .withOverheadBytes(Math.max(0, before.overheadBytes() + change.overheadBytes()));
      if (after.equals(Usage.ZERO)) {
        txn.delete(RowKeys.usage(bucket));
      } else {
        txn.put(RowKeys.usage(bucket), BucketRows.encode(after));
      }
    });
  }
}
