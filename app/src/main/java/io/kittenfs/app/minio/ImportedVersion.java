package io.kittenfs.app.minio;

import com.google.common.collect.Maps;
import io.kittenfs.app.minio.drives.Findings;
import io.kittenfs.app.minio.drives.Loss;
import io.kittenfs.app.minio.drives.MinioHeaders;
import io.kittenfs.app.minio.drives.MinioVersion;
import io.kittenfs.app.minio.drives.Proof;
import io.kittenfs.client.Value;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.history.GivenOrigin;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One version of a MinIO object, together with the version id and the end time that it gets in
 * KittenFS. Storing it twice changes nothing.
 */
public record ImportedVersion(
    String key, MinioVersion source, RepresentationFields fields, GivenVersion place) {
  private static final int SMALL_BYTES = 64 << 10;
  private static final int NANOS_PER_MILLI = 1_000_000;

  /** The place of a version is taken, so that no repetition can store it. */
  static final class OtherObjectException extends IOException {
    private static final long serialVersionUID = 1;

    private OtherObjectException() {
      super("the store has another object with this key, which stays.");
    }
  }

  /** The versions of a key that can be imported, the newest first. */
  public static List<ImportedVersion> allOf(
      String key, List<MinioVersion> versions, Instant now, Findings findings) {
    List<ImportedVersion> all = new ArrayList<>();
    long id = Long.MAX_VALUE;
    Optional<Instant> ended = Optional.empty();
    for (MinioVersion version : versions) {
      long nanos = version.facts().nanos();
      long millis = version.modifiedAtMillis();
      try {
        if (millis < 1 || millis > now.toEpochMilli()) {
          throw Loss.UNSUPPORTED.because(
              "it is from " + Instant.ofEpochMilli(millis) + ". Check the clock.");
        }
        id = Math.min(id - 1, millis * Metadata.VERSIONS_PER_MILLI + nanos % NANOS_PER_MILLI);
        if (!Key.isWithinMaxLength(key)) {
          throw Loss.UNSUPPORTED.because("its key is too long.");
        }
        version.requireReadable();
        ImportedVersion next =
            new ImportedVersion(
                key,
                version,
                MinioHeaders.of(version.name(key), version.facts(), findings),
                new GivenVersion(
                    new VersionId(id),
                    version.isMarker() ? GivenVersion.Kind.MARKER : GivenVersion.Kind.VERSION,
                    version.isNull(),
                    ended,
                    GivenOrigin.NONE.withTokenNames(
                        GivenOrigin.minioAuthorName(version.facts().id()), "")));
        if (all.isEmpty()) {
          next.noteIfBecomesCurrent(findings);
        }
        all.add(all.isEmpty() ? next.asNewest() : next);
      } catch (Loss.LossException e) {
        findings.reportLoss(version.name(key), e);
      }
      ended = Optional.of(Instant.ofEpochMilli(Math.max(0, Math.min(millis, now.toEpochMilli()))));
    }
    return all;
  }

  /**
   * Returns this version without an end time, for use when no newer version is imported. With an
   * end time, it would get a delete marker that no user made, and a lifecycle rule could then erase
   * it.
   */
  ImportedVersion asNewest() {
    return new ImportedVersion(
        key,
        source,
        fields,
        new GivenVersion(
            place.id(), place.kind(), place.isNull(), Optional.empty(), place.origin()));
  }

  /**
   * Reports a note if this version was an old one in MinIO, but becomes the current object here.
   * Call it once this version is known to be the newest that is imported.
   */
  void noteIfBecomesCurrent(Findings findings) {
    if (place.ended().isPresent() && !source.isMarker()) {
      findings.note(name(), "becomes the present object if the newer versions stay behind.");
    }
  }

  String name() {
    return source.name(key);
  }

  /** Stores this version unless the store has its bytes already. Replaces nothing. */
  public Proof store(RemoteKeys keys, BucketSettings bucket) throws IOException {
    boolean hasVersions = bucket.versioning() != Versioning.OFF;
    if (source.size() > SMALL_BYTES) {
      Optional<String> there = storedDigest(keys, hasVersions);
      if (there.isPresent()) {
        return requireSameBytes(there);
      }
    }
    Map<String, String> headers =
        new HashMap<>(
            Maps.transformValues(
                (bucket.lock().enabled() ? fields : fields.withoutLock()).values(),
                bytes ->
                    new String(
                        bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)));
    headers.put("Kitten-Body", "raw");
    if (!hasVersions) {
      headers.put("If-None-Match", "*");
    }
    ProvedBody body = new ProvedBody(source);
    try {
      keys.put(
          Call.of("PUT", hasVersions ? KvProtocol.VERSIONS_ROUTE : "/kv")
              .with("key", key)
              .withHeaders(headers),
          source.size() > SMALL_BYTES ? body : body.inMemory(),
          new GivenTimes(
              Optional.of(Metadata.timeOf(place.id().value())),
              Optional.empty(),
              hasVersions ? Optional.of(place) : Optional.empty()));
      return body.proof();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.PRECONDITION_FAILED)) {
        throw e;
      }
      return requireSameBytes(storedDigest(keys, hasVersions));
    }
  }

  /**
   * Fails unless the store has the same bytes. An equal ETag is not enough, because the store does
   * not verify the ETag of an upload in parts.
   */
  private Proof requireSameBytes(Optional<String> storedDigest) throws IOException {
    ProvedBody body = new ProvedBody(source);
    if (!storedDigest.equals(Optional.of(Metadata.reprDigestOf(body.readSha256())))) {
      throw new OtherObjectException();
    }
    return body.proof();
  }

  /** The {@code Repr-Digest} of what the store has in the place of this version. */
  private Optional<String> storedDigest(RemoteKeys keys, boolean hasVersions) throws IOException {
    try (Value there =
        keys.send(
            hasVersions
                ? Call.ofVersion("HEAD", key, place.id().text())
                : Call.ofKey("HEAD", key))) {
      return Optional.of(there.header("Repr-Digest").orElse(""));
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.NOT_FOUND)) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
