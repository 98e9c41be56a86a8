package io.kittenfs.app.legacy;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.KeyTasks;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.imports.ProvedBody;
import io.kittenfs.app.legacy.RepairReport.Outcome;
import io.kittenfs.app.minio.drives.DriveWalk;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.app.minio.drives.MinioVersion;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;

/**
 * Compares a store with the drives that it was imported from, and replaces wrong bytes.
 *
 * <p>First each version of MinIO is compared with its entry in the store. Then the store is
 * searched for copies of wrong bytes, as a rename leaves them, and for imported entries that the
 * drives no longer have. Each step can be repeated.
 */
final class ImportRepair {
  /**
   * The smallest size at which an object counts as a copy of wrongly imported bytes. A smaller
   * object may have the same bytes by chance.
   */
  private static final int MIN_BYTES_OF_COPY = 64;

  private final MinioDrives drives;
  private final RemoteKeys keys;
  private final RepairReport report;
  private final MarkerRepair markers;
  private final boolean isDryRun;

  /**
   * Hashes of the time of each version with its size, and with its SHA-256. They find a version
   * under any key, since a rename keeps the time.
   */
  private final LongStream.Builder versionFingerprints = LongStream.builder();

  /**
   * For each version that 1.2.0 would misread, the first bytes of the SHA-256 of the wrong content.
   */
  private final Set<Long> wrongShardOrderDigests = ConcurrentHashMap.newKeySet();

  /** The entries that are reported already, but not repaired. */
  private final Set<String> reportedEntries = ConcurrentHashMap.newKeySet();

  private final LongAdder versionsMissingInStore = new LongAdder();

  /**
   * The earliest time at which the store wrote an object that came from the drives, in milliseconds
   * since 1970. All imported objects have older modification times. The times on the drives cannot
   * give this bound, since their newest objects may have been deleted.
   */
  private final LongAccumulator earliestImportMillis =
      new LongAccumulator(Math::min, Long.MAX_VALUE);

  ImportRepair(
      MinioDrives drives, RemoteKeys keys, RepairReport report, Instant now, boolean isDryRun) {
    this.markers = new MarkerRepair(drives, keys, report, now, isDryRun);
    this.drives = drives;
    this.keys = keys;
    this.report = report;
    this.isDryRun = isDryRun;
  }

  void run() throws IOException {
    walk(this::compare);
    // Stop if a comparison has failed. The search below would report each entry of that key as
    // unknown.
    report.requireNoFailure();
    ListMultimap<HashCode, StoredEntry> copies = findSuspectEntries();
    if (!copies.isEmpty()) {
      walk((key, versions) -> repairCopies(key, versions, copies));
    }
    if (versionsMissingInStore.sum() > 0) {
      report.print(
          "note: %s left behind, or removed or renamed since."
              .formatted(
                  Display.count(
                      versionsMissingInStore.sum(),
                      "version of MinIO is not in the store under its key. It was",
                      "versions of MinIO are not in the store under their key. They were")));
    }
    DisabledGroups.report(drives, keys, report);
  }

  /**
   * Runs a step for several keys at once. Keys that cannot be read are left to the search in the
   * store.
   */
  private void walk(DriveWalk.Visitor step) throws IOException {
    try (KeyTasks tasks = new KeyTasks()) {
      for (String bucket : drives.buckets()) {
        drives.walk(
            bucket,
            (key, versions) -> {
              report.requireUsableStore();
              if (BucketName.isValid(bucket) && Key.isWithinMaxLength(key)) {
                tasks.run(versions, () -> report.attempt(key, () -> step.visit(key, versions)));
              }
            },
            Findings.IGNORED);
      }
    }
    report.requireUsableStore();
  }

  private static long versionFingerprint(long modifiedAtMillis, long sizeOrDigest) {
    return Hashing.murmur3_128()
        .newHasher()
        .putLong(modifiedAtMillis)
        .putLong(sizeOrDigest)
        .hash()
        .asLong();
  }

  private synchronized void addFingerprint(long modifiedAtMillis, long sizeOrDigest) {
    versionFingerprints.add(versionFingerprint(modifiedAtMillis, sizeOrDigest));
  }

  private void compare(String key, List<MinioVersion> versions) throws IOException {
    List<StoredEntry> history = historyOf(key);
    Optional<InventedMarker> invented = InventedMarker.findAtTopOf(history);
    if (invented.isPresent() && markers.repair(invented.get(), versions)) {
      history = historyOf(key);
    }
    ListMultimap<String, StoredEntry> bySource = ArrayListMultimap.create();
    for (StoredEntry entry : history) {
      if (entry.hasBytes()) {
        entry.sourceAmong(versions).ifPresent(source -> bySource.put(source.facts().id(), entry));
      }
    }
    for (MinioVersion version : versions) {
      if (version.size() > 0) {
        compare(version, bySource.get(version.facts().id()));
      }
    }
  }

  private void compare(MinioVersion version, List<StoredEntry> imports) throws IOException {
    versionsMissingInStore.add(imports.isEmpty() ? 1 : 0);
    HashCode right;
    try {
      version.requireReadable();
      right = new ProvedBody(version).readSha256();
      version
          .sha256WithWrongShardOrder()
          .filter(it -> !it.equals(right))
          .ifPresent(it -> wrongShardOrderDigests.add(it.asLong()));
    } catch (Loss.LossException e) {
      for (StoredEntry entry : imports) {
        reportedEntries.add(entry.name());
        report.add(
            Outcome.UNKNOWN, entry.name(), "MinIO's files cannot show it: " + e.getMessage());
      }
      return;
    }
    addFingerprint(version.modifiedAtMillis(), version.size());
    addFingerprint(version.modifiedAtMillis(), right.asLong());
    for (StoredEntry entry : imports) {
      if (!entry.hasIdOfMinio()) {
        earliestImportMillis.accumulate(Metadata.timeOf(entry.versionId()).toEpochMilli());
      }
      // MinIO may have given the version a new time since.
      if (entry.modifiedAtMillis() != version.modifiedAtMillis()) {
        addFingerprint(entry.modifiedAtMillis(), right.asLong());
      }
      if (entry.sha256().equals(Optional.of(right))) {
        report.count(Outcome.RIGHT);
      } else {
        repair(entry, version, "the import stored other bytes than MinIO has.");
      }
    }
  }

  private List<StoredEntry> historyOf(String key) throws IOException {
    List<StoredEntry> history = new ArrayList<>();
    new KeyVersions(keys).historyOf(key).map(StoredEntry::new).forEach(history::add);
    return history;
  }

  private void repair(StoredEntry entry, MinioVersion correctVersion, String why)
      throws IOException {
    if (isDryRun) {
      reportedEntries.add(entry.name());
    } else {
      entry.repair(keys, correctVersion);
    }
    report.add(isDryRun ? Outcome.WRONG : Outcome.REPAIRED, entry.name(), why);
  }

  /**
   * Reports the imported entries that the drives do not have. Returns the entries that may be
   * copies of wrong bytes.
   */
  private ListMultimap<HashCode, StoredEntry> findSuspectEntries() throws IOException {
    long[] known = versionFingerprints.build().sorted().toArray();
    ListMultimap<HashCode, StoredEntry> copies = ArrayListMultimap.create();
    LongAdder fromDrives = new LongAdder();
    StoredEntry.allIn(keys)
        .forEach(entry -> {
          long digest = entry.sha256().map(HashCode::asLong).orElse(0L);
          boolean isFromDrives = hasFingerprintIn(known, entry, entry.size());
          fromDrives.add(isFromDrives ? 1 : 0);
          if (hasFingerprintIn(known, entry, digest) || reportedEntries.contains(entry.name())) {
            return;
          }
          if (wrongShardOrderDigests.contains(digest)
              && (isFromDrives || entry.size() >= MIN_BYTES_OF_COPY)) {
            copies.put(entry.sha256().orElseThrow(), entry);
          } else if (entry.hasIdOfMinio()
              || (entry.mayBeImported()
                  && entry.modifiedAtMillis() <= earliestImportMillis.get())) {
            report.add(Outcome.UNKNOWN, entry.name(), "MinIO's files do not have it.");
          }
        });
    if (fromDrives.sum() == 0 && report.isAllRight()) {
      report.addFindingToCheck(
          "all objects",
          "the store has nothing from these drives. Check that they are the right ones.");
    }
    return copies;
  }

  private static boolean hasFingerprintIn(
      long[] sortedFingerprints, StoredEntry entry, long sizeOrDigest) {
    return Arrays.binarySearch(
            sortedFingerprints, versionFingerprint(entry.modifiedAtMillis(), sizeOrDigest))
        >= 0;
  }

  private void repairCopies(
      String key, List<MinioVersion> versions, ListMultimap<HashCode, StoredEntry> copies)
      throws IOException {
    for (MinioVersion version : versions) {
      Optional<HashCode> wrong;
      try {
        version.requireReadable();
        wrong = version.sha256WithWrongShardOrder();
      } catch (Loss.LossException e) {
        // An unreadable version is not the source of any of the copies.
        continue;
      }
      for (StoredEntry copy :
          wrong.map(it -> takeCopiesToRepair(it, version, copies)).orElse(List.of())) {
        repair(copy, version, "it was copied from the wrong bytes of " + version.name(key) + ".");
      }
    }
  }

  /**
   * Removes and returns the copies that a version repairs. Several versions may have the same
   * bytes, and only one needs to repair their copies.
   */
  private synchronized List<StoredEntry> takeCopiesToRepair(
      HashCode wrongSha256, MinioVersion version, ListMultimap<HashCode, StoredEntry> copies) {
    List<StoredEntry> taken =
        copies.get(wrongSha256).stream()
            .filter(copy ->
                copy.size() >= MIN_BYTES_OF_COPY
                    || copy.modifiedAtMillis() == version.modifiedAtMillis())
            .toList();
    copies.get(wrongSha256).removeAll(Set.copyOf(taken));
    return taken;
  }
}
