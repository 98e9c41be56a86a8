package io.kittenfs.app.minio;

import com.google.common.collect.Maps;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.client.Body;
import io.kittenfs.client.Value;
import io.kittenfs.client.internal.Call;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.GivenOrigin;
import io.kittenfs.model.GivenTimes;
import io.kittenfs.model.GivenVersion;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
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
import java.util.function.BiConsumer;

/** A version of MinIO with its place in KittenFS. Storing it twice changes nothing. */
record ImportedVersion(
    String key, MinioVersion source, RepresentationFields fields, GivenVersion place) {
  private static final int SMALL_BYTES = 64 << 10;
  private static final int NANOS_PER_MILLI = 1_000_000;

  /** Those versions of a key that can come along, the newest first. */
  static List<ImportedVersion> allOf(
      String key, List<MinioVersion> versions, Instant now, BiConsumer<String, Loss.Found> losses) {
    List<ImportedVersion> all = new ArrayList<>();
    long id = Long.MAX_VALUE;
    Optional<Instant> ended = Optional.empty();
    for (MinioVersion version : versions) {
      long nanos = version.facts().nanos();
      long millis = nanos / NANOS_PER_MILLI;
      try {
        if (millis < 1 || millis > now.toEpochMilli()) {
          throw Loss.UNSUPPORTED.because(
              "it is from " + Instant.ofEpochMilli(millis) + ". Check the clock.");
        }
        id = Math.min(id - 1, millis * Metadata.PER_MILLI + nanos % NANOS_PER_MILLI);
        if (!Key.fits(key) || key.indexOf(0xfffd) >= 0) {
          throw Loss.UNSUPPORTED.because("its key is too long, or no UTF-8.");
        }
        version.requireReadable();
        all.add(
            new ImportedVersion(
                key,
                version,
                MinioHeaders.of(version),
                new GivenVersion(
                    new VersionId(id),
                    version.isMarker() ? GivenVersion.Kind.MARKER : GivenVersion.Kind.VERSION,
                    version.isNull(),
                    ended,
                    GivenOrigin.NONE.by(GivenOrigin.ofMinio(version.facts().id()), ""))));
      } catch (Loss.Found e) {
        losses.accept(name(key, version), e);
      }
      ended = Optional.of(Instant.ofEpochMilli(Math.max(0, Math.min(millis, now.toEpochMilli()))));
    }
    return all;
  }

  private static String name(String key, MinioVersion version) {
    return key + (version.isNull() ? "" : " (version " + version.facts().id() + ")");
  }

  String name() {
    return name(key, source);
  }

  /** It replaces nothing. */
  void store(RemoteKeys keys, boolean hasVersions) throws IOException {
    boolean isSmall = source.length() <= SMALL_BYTES;
    if (!isSmall && isThere(keys, hasVersions)) {
      return;
    }
    Map<String, String> headers =
        new HashMap<>(
            Maps.transformValues(
                fields.values(),
                bytes ->
                    new String(
                        bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)));
    headers.put("Kitten-Body", "raw");
    if (!hasVersions) {
      headers.put("If-None-Match", "*");
    }
    try {
      keys.put(
          Call.of("PUT", hasVersions ? KvProtocol.VERSIONS : "/kv")
              .with("key", key)
              .withHeaders(headers),
          isSmall ? Body.of(source.bytes()) : source,
          new GivenTimes(
              Optional.of(Metadata.timeOf(place.id().value())),
              Optional.empty(),
              hasVersions ? Optional.of(place) : Optional.empty()));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } catch (CommandFailure e) {
      if (!e.is(ErrorCode.PRECONDITION_FAILED)) {
        throw e;
      }
      if (!isThere(keys, hasVersions)) {
        throw new CommandFailure("the store has another object with this key, which stays.");
      }
    }
  }

  private boolean isThere(RemoteKeys keys, boolean hasVersions) throws IOException {
    try (Value there =
        keys.send(
            hasVersions
                ? Call.ofVersion("HEAD", key, place.id().text())
                : Call.ofKey("HEAD", key))) {
      return fields
          .anyMd5()
          .filter(md5 -> there.header(RepresentationFields.nameOfMd5(md5)).equals(Optional.of(md5)))
          .isPresent();
    } catch (CommandFailure e) {
      if (!e.is(ErrorCode.NOT_FOUND)) {
        throw e;
      }
      return false;
    }
  }
}
