package io.kittenfs.app.legacy;

import com.google.common.hash.HashCode;
import io.kittenfs.app.imports.RecordedDigest;
import io.kittenfs.app.legacy.RepairReport.Outcome;
import io.kittenfs.client.Value;
import io.kittenfs.commands.BoundedPool;
import io.kittenfs.commands.RemoteKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;

/**
 * Checks imported objects when MinIO's files are no longer available. It compares them with the
 * digests that the import of KittenFS 1.2.0 copied from MinIO: the checksum, and the ETag of a
 * multipart upload. That release computed any other ETag from the bytes that it stored, so such an
 * ETag proves nothing.
 */
final class ImportSelfCheck {
  private static final int PARALLELISM = 8;
  private static final long MIB = 1 << 20;

  private final RemoteKeys keys;
  private final RepairReport report;

  /** The names of the entries that do not match, by their SHA-256. */
  private final Map<HashCode, String> mismatchedNamesBySha256 = new ConcurrentHashMap<>();

  ImportSelfCheck(RemoteKeys keys, RepairReport report) {
    this.keys = keys;
    this.report = report;
  }

  void run() throws IOException {
    try (BoundedPool threads = new BoundedPool(PARALLELISM, PARALLELISM)) {
      StoredEntry.allIn(keys)
          .filter(StoredEntry::mayBeImported)
          .forEach(entry -> {
            report.requireUsableStore();
            threads.withWeight(1).execute(() -> report.attempt(entry.name(), () -> check(entry)));
          });
    }
    report.requireUsableStore();
    if (!mismatchedNamesBySha256.isEmpty()) {
      StoredEntry.allIn(keys).filter(entry -> !entry.mayBeImported()).forEach(this::reportIfCopy);
    }
    if (report.has(Outcome.UNKNOWN)) {
      report.print(
          "Without MinIO's files, only a checksum or the ETag of an upload in parts can show whether an object is right. Compare the others with their source, for example with rclone check.");
    }
  }

  private void check(StoredEntry entry) throws IOException {
    // The store has no sizes of parts, so only a digest of at most one part can prove a fault.
    Optional<RecordedDigest> ofParts =
        Optional.ofNullable(entry.value().partsMd5()).flatMap(RecordedDigest::ofEtag);
    Optional<RecordedDigest> recorded =
        entry.checksum(keys).filter(sum -> sum.parts() <= 1).or(() -> ofParts);
    if (recorded.isEmpty()) {
      report.count(Outcome.UNKNOWN);
    } else if (matches(entry, recorded.get())) {
      report.count(Outcome.RIGHT);
    } else {
      entry.sha256().ifPresent(digest -> mismatchedNamesBySha256.put(digest, entry.name()));
      if (recorded.get().parts() <= 1) {
        report.add(Outcome.WRONG, entry.name(), "its bytes do not match MinIO's checksum or ETag.");
      } else {
        report.add(
            Outcome.UNKNOWN,
            entry.name(),
            "its bytes do not match its ETag with any usual size of parts, so they are probably wrong.");
      }
    }
  }

  private void reportIfCopy(StoredEntry entry) {
    entry
        .sha256()
        .map(mismatchedNamesBySha256::get)
        .ifPresent(source ->
            report.add(Outcome.UNKNOWN, entry.name(), "has the same bytes as " + source + "."));
  }

  private boolean matches(StoredEntry entry, RecordedDigest digest) throws IOException {
    List<RecordedDigest.Comparison> comparisons =
        usualPartSizes(entry.size(), digest.parts()).stream().map(digest::compare).toList();
    try (Value value = entry.open(keys, "GET")) {
      RemoteKeys.copy(value, RecordedDigest.streamInto(comparisons));
    }
    return comparisons.stream().anyMatch(RecordedDigest.Comparison::matches);
  }

  /** The ways in which S3 clients cut an object into so many parts. */
  private static List<List<Long>> usualPartSizes(long size, int partCount) {
    if (partCount <= 1) {
      return List.of(List.of(size));
    }
    long smallestInMib = (size - 1) / partCount / MIB + 1;
    return LongStream.concat(
            LongStream.of(5, 10, 15, 25, 50, 100, smallestInMib),
            LongStream.iterate(8, mib -> mib <= 4096, mib -> mib * 2))
        .distinct()
        .map(mib -> mib * MIB)
        .filter(part -> part * (partCount - 1) < size && size <= part * partCount)
        .mapToObj(part -> {
          List<Long> sizes = new ArrayList<>(Collections.nCopies(partCount - 1, part));
          sizes.add(size - part * (partCount - 1));
          return sizes;
        })
        .toList();
  }
}
