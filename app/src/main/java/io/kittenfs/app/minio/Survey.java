package io.kittenfs.app.minio;

import com.google.common.collect.Comparators;
import io.kittenfs.app.minio.drives.DriveWalk;
import io.kittenfs.app.minio.drives.Findings;
import io.kittenfs.app.minio.drives.Loss;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.commands.Display;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.s3.HiddenObjects;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Counts what can be imported from the drives. Reads no large object. */
final class Survey {
  /** The approximate size of the record of a version. */
  private static final int RECORD_BYTES = 500;

  final NavigableMap<String, BucketSettings> buckets = new TreeMap<>();
  long fingerprint;
  long versionCount;
  long bytes;
  Duration longestLock = Duration.ZERO;
  private long objectCount;

  Survey(MinioDrives drives, Findings findings, Instant now) throws IOException {
    fingerprint = drives.fingerprintOfSystem();
    for (String bucket : drives.buckets()) {
      if (drives.isRemnant(bucket)) {
        findings.note("bucket " + bucket, DriveWalk.REMNANT_NOTE);
        fingerprint += drives.fingerprint(bucket);
      } else if (BucketName.isValid(bucket)) {
        walk(drives, bucket, findings, now);
      } else {
        findings.reportLoss(bucket, Loss.UNSUPPORTED.because("no bucket can have this name."));
        fingerprint += drives.fingerprint(bucket);
      }
    }
  }

  private void walk(MinioDrives drives, String bucket, Findings findings, Instant now)
      throws IOException {
    BucketSettings settings = MinioBucket.settings(drives, bucket, findings);
    buckets.put(bucket, settings);
    if (settings.lock().mode() != null) {
      noteLock(settings.lock().defaultRetention());
    }
    drives.walk(
        bucket,
        (key, found) -> {
          fingerprint += MinioDrives.fingerprint(key, found);
          if (HiddenObjects.hasPathOfRoute(key)) {
            findings.note(
                key,
                "a route of KittenFS may answer at its URL. Read it at /kv/"
                    + key
                    + ", or rename it.");
          }
          ImportedVersion.allOf(key, found, now, findings)
              .forEach(version -> add(bucket, version, findings, now));
        },
        findings);
  }

  private void noteLock(Duration length) {
    longestLock = Comparators.max(longestLock, length);
  }

  private void add(String bucket, ImportedVersion version, Findings findings, Instant now) {
    versionCount++;
    bytes += version.source().size();
    objectCount += version.place().ended().isEmpty() && !version.source().isMarker() ? 1 : 0;
    // A version with an id, or a marker, shows that the bucket has versions even if its settings
    // are damaged.
    if (buckets.get(bucket).versioning() == Versioning.OFF
        && (!version.source().isNull() || version.source().isMarker())) {
      buckets.put(bucket, buckets.get(bucket).with(Setting.VERSIONING, Versioning.ENABLED));
    }
    ObjectLock lock = ObjectLock.of(version.fields());
    if (!lock.isNone() && keepsLock(bucket, version, findings)) {
      lock.period().ifPresent(period -> noteLock(Duration.between(now, period.until())));
    }
  }

  /**
   * Returns whether a locked version keeps its lock in KittenFS, which needs a bucket with
   * versioning. Enables object lock for that bucket if it is off: in MinIO, a copied object has the
   * lock of its source even in a bucket without object lock.
   */
  private boolean keepsLock(String bucket, ImportedVersion version, Findings findings) {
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

  /** The bytes that one copy of all versions needs. */
  long neededBytes() {
    return neededBytes(bytes, versionCount);
  }

  static long neededBytes(long bytes, long versions) {
    return bytes + versions * RECORD_BYTES;
  }

  String describe() {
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
            longestLock.compareTo(LockRule.DEFAULT_MAX_RETENTION) > 0
                ? " " + maxRetentionAdvice()
                : "");
  }

  String maxRetentionAdvice() {
    return "Its locks need a store with --max-retention " + (longestLock.toDays() + 1) + "d.";
  }
}
