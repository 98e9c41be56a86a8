package io.kittenfs.app.legacy;

import com.google.common.base.Strings;
import com.google.common.hash.HashCode;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.app.imports.ProvedBody;
import io.kittenfs.app.imports.RecordedDigest;
import io.kittenfs.app.minio.drives.MinioVersion;
import io.kittenfs.client.Value;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.Sequence;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.history.GivenOrigin;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An entry in the history of a key in the store, which an import may have written. */
record StoredEntry(VersionEntry entry) {
  /** All entries of a store that have bytes, including those that undo keeps. */
  static Sequence<StoredEntry> allIn(RemoteKeys keys) {
    return new KeyVersions(keys)
        .history("", Map.of())
        .filter(entry -> !entry.key().startsWith(PartKey.PREFIX))
        .map(StoredEntry::new)
        .filter(StoredEntry::hasBytes);
  }

  /** False for a delete marker, and for an empty object. */
  boolean hasBytes() {
    return value() != null && size() > 0;
  }

  ListingEntry value() {
    return entry.value();
  }

  long size() {
    return value().size();
  }

  long versionId() {
    return VersionId.of(entry.version()).value();
  }

  String name() {
    return "kv:" + entry.key() + (entry.latest() ? "" : " (version " + entry.version() + ")");
  }

  /** The time of modification, in milliseconds since 1970. */
  long modifiedAtMillis() {
    return value().modifiedAt().toEpochMilli();
  }

  /** The SHA-256 of the value; empty if the store has not computed it yet. */
  Optional<HashCode> sha256() {
    return Optional.of(RemoteKeys.entry(value()).digest())
        .filter(hex -> hex.matches("[0-9a-f]{64}"))
        .map(HashCode::fromString);
  }

  boolean hasIdOfMinio() {
    return Strings.nullToEmpty(entry.storedBy()).startsWith(GivenOrigin.minioAuthorName(""));
  }

  boolean hasIdOf(MinioVersion version) {
    return GivenOrigin.minioAuthorName(version.facts().id()).equals(entry.storedBy());
  }

  /**
   * Whether an import may have stored this entry. In a bucket without versioning, the only sign is
   * that the entry has an S3 ETag and a modification time earlier than its write. No S3 client can
   * set such a time.
   */
  boolean mayBeImported() {
    return hasIdOfMinio()
        || ((value().md5() != null || value().partsMd5() != null)
            && value().modifiedAt().isBefore(Metadata.timeOf(versionId())));
  }

  /** The version of MinIO from which this entry was imported, if that is certain. */
  Optional<MinioVersion> sourceAmong(List<MinioVersion> versions) {
    List<MinioVersion> sources = versions.stream().filter(this::mayComeFrom).limit(2).toList();
    return sources.stream().findAny().filter(any -> sources.size() == 1);
  }

  private boolean mayComeFrom(MinioVersion version) {
    if (!mayBeImported() || size() != version.size()) {
      return false;
    }
    boolean isSameTime = modifiedAtMillis() == version.modifiedAtMillis();
    // Successive unversioned objects of a key all have the version id "null" in MinIO, so for that
    // id the time must match too.
    return hasIdOfMinio() ? hasIdOf(version) && (isSameTime || !version.isNull()) : isSameTime;
  }

  Value open(RemoteKeys keys, String method) throws IOException {
    return keys.send(Call.ofVersion(method, entry.key(), entry.version()));
  }

  /** The checksum of S3 that this entry was stored with. */
  Optional<RecordedDigest> checksum(RemoteKeys keys) throws IOException {
    try (Value head = open(keys, "HEAD")) {
      return head.header(RepresentationFields.S3_CHECKSUM).flatMap(RecordedDigest::ofChecksum);
    }
  }

  /** Replaces the bytes of this entry. The store computes its MD5 and its checksum anew. */
  void repair(RemoteKeys keys, MinioVersion correctVersion) throws IOException {
    Map<String, String> headers = new HashMap<>(Map.of(RepresentationFields.MD5, "wanted"));
    checksum(keys)
        .filter(sum -> sum.parts() == 0)
        .ifPresent(sum -> headers.put(RepresentationFields.S3_CHECKSUM, sum.algorithm()));
    try {
      keys.put(
          Call.of("PUT", KvProtocol.VERSIONS_ROUTE).with("key", entry.key()).withHeaders(headers),
          new ProvedBody(correctVersion),
          GivenTimes.NONE.with(
              new GivenVersion(
                  new VersionId(versionId()), GivenVersion.Kind.REPAIR, false, Optional.empty())));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
