package io.kittenfs.app.imports;

import com.google.common.collect.Comparators;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.commands.Display;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.s3.HiddenObjects;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** Counts what can be imported, and collects the settings that its buckets need. Thread-safe. */
public final class Survey {
  /** The approximate size of the record of a version. */
  private static final int RECORD_BYTES = 500;

  private final Findings findings;
  private final Instant now;
  private final NavigableMap<String, BucketSettings> buckets = new ConcurrentSkipListMap<>();
  private long versionCount;
  private long objectCount;
  private long bytes;
  private Duration longestLock = Duration.ZERO;

  public Survey(Findings findings, Instant now) {
    this.findings = findings;
    this.now = now;
  }

  /** Whether KittenFS allows the name of a bucket. Otherwise reports its loss. */
  public static boolean allowsName(String bucket, Findings findings) {
    boolean isValid = BucketName.isValid(bucket);
    if (!isValid) {
      findings.reportLoss(bucket, Loss.UNSUPPORTED.because("no bucket can have this name."));
    }
    return isValid;
  }

  public synchronized void addBucket(String bucket, BucketSettings settings) {
    buckets.put(bucket, settings);
    if (settings.lock().mode() != null) {
      noteLock(settings.lock().defaultRetention());
    }
  }

  /** Counts the versions of a key, the newest first, and returns those that can be imported. */
  public synchronized <S extends SourceVersion> List<ImportedVersion<S>> addKey(
      String bucket, String key, List<S> versions) {
    if (HiddenObjects.hasPathOfRoute(key)) {
      findings.note(
          key,
          "a route of KittenFS may answer at its URL. Read it at /kv/" + key + ", or rename it.");
    }
    List<ImportedVersion<S>> all = ImportedVersion.allOf(key, versions, now, findings);
    all.forEach(version -> add(bucket, version));
    return all;
  }

  /** Notes how long the lock of a version still lasts. */
  public synchronized void noteLock(ObjectLock lock) {
    lock.period().ifPresent(period -> noteLock(Duration.between(now, period.until())));
  }

  private void noteLock(Duration length) {
    longestLock = Comparators.max(longestLock, length);
  }

  private void add(String bucket, ImportedVersion<?> version) {
    versionCount++;
    bytes += version.source().size();
    objectCount += version.place().ended().isEmpty() && !version.source().isMarker() ? 1 : 0;
    // A version with an id, or a marker, shows that the bucket has versions even if its settings
    // are damaged.
    if (buckets.get(bucket).versioning() == Versioning.OFF
        && (!version.source().isNull() || version.source().isMarker())) {
      buckets.put(bucket, buckets.get(bucket).with(Setting.VERSIONING, Versioning.ENABLED));
    }
  }

  /** Notes the lock of a version, and returns whether it has one that it keeps. */
  @CanIgnoreReturnValue
  public synchronized boolean addLock(String bucket, ImportedVersion<?> version, ObjectLock lock) {
    if (lock.isNone() || !keepsLock(bucket, version)) {
      return false;
    }
    noteLock(lock);
    return true;
  }

  /**
   * Returns whether a locked version keeps its lock in KittenFS, which needs a bucket with
   * versioning. Enables object lock for that bucket if it is off: in MinIO, a copied object has the
   * lock of its source even in a bucket without object lock.
   */
  private boolean keepsLock(String bucket, ImportedVersion<?> version) {
    BucketSettings settings = buckets.get(bucket);
    if (settings.versioning() != Versioning.ENABLED) {
      findings.noteGrouped(
          version.name(),
          "the lock stays behind, because the bucket %s does not keep versions.".formatted(bucket));
      return false;
    }
    if (!settings.lock().enabled()) {
      findings.note(
          "bucket " + bucket, "gets object lock, because some of its objects are locked.");
      buckets.put(bucket, settings.with(Setting.LOCK, LockRule.ON));
    }
    return true;
  }

  /** The settings of each bucket, by name. */
  public NavigableMap<String, BucketSettings> buckets() {
    return Collections.unmodifiableNavigableMap(buckets);
  }

  public synchronized long versionCount() {
    return versionCount;
  }

  synchronized long bytes() {
    return bytes;
  }

  public synchronized Duration longestLock() {
    return longestLock;
  }

  /** The bytes that one copy of all versions needs. */
  synchronized long neededBytes() {
    return neededBytes(bytes, versionCount);
  }

  static long neededBytes(long bytes, long versions) {
    return bytes + versions * RECORD_BYTES;
  }

  public synchronized String describe() {
    return "%s, %s, %s: %s, which need %s for each copy.%s"
        .formatted(
            Display.count(buckets.size(), "bucket"),
            Display.count(objectCount, "object"),
            Display.count(
                versionCount - objectCount,
                "old version or deletion",
                "old versions and deletions"),
            Display.size(bytes),
            Display.size(neededBytes()),
            adviceOnLongLocks());
  }

  /** A sentence that follows another one; empty text if a store allows all locks by default. */
  public synchronized String adviceOnLongLocks() {
    return longestLock.compareTo(LockRule.DEFAULT_MAX_RETENTION) > 0
        ? " " + maxRetentionAdvice()
        : "";
  }

  public synchronized String maxRetentionAdvice() {
    return "Its locks need a store with --max-retention " + (longestLock.toDays() + 1) + "d.";
  }
}
