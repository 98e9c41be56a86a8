package io.kittenfs.app.imports;

import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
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
 * One version of an object, together with the version id and the end time that it gets in KittenFS.
 */
public record ImportedVersion<S extends SourceVersion>(String key, S source, GivenVersion place) {
  /** The largest version that is read into memory before it is sent. */
  public static final int SMALL_BYTES = 64 << 10;

  private static final int NANOS_PER_MILLI = 1_000_000;

  /** The versions of a key that can be imported, the newest first. */
  public static <S extends SourceVersion> List<ImportedVersion<S>> allOf(
      String key, List<S> versions, Instant now, Findings findings) {
    List<ImportedVersion<S>> all = new ArrayList<>();
    long id = Long.MAX_VALUE;
    Optional<Instant> ended = Optional.empty();
    for (S version : versions) {
      long nanos = version.nanos();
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
        ImportedVersion<S> next =
            new ImportedVersion<>(
                key,
                version,
                new GivenVersion(
                    new VersionId(id),
                    version.isMarker() ? GivenVersion.Kind.MARKER : GivenVersion.Kind.VERSION,
                    version.isNull(),
                    ended));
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
  ImportedVersion<S> asNewest() {
    return new ImportedVersion<>(
        key,
        source,
        new GivenVersion(
            place.id(), place.kind(), place.isNull(), Optional.empty(), place.origin()));
  }

  /**
   * Reports a note if this version was an old one in the source, but becomes the current object
   * here. Call it once this version is known to be the newest that is imported.
   */
  void noteIfBecomesCurrent(Findings findings) {
    if (place.ended().isPresent() && !source.isMarker()) {
      findings.note(name(), "becomes the present object if the newer versions stay behind.");
    }
  }

  public String name() {
    return source.name(key);
  }

  /** Its place in the history of its key, with the author that it gets there. */
  public GivenVersion placeWithAuthor(String author) {
    return place.with(GivenOrigin.NONE.withTokenNames(author, ""));
  }

  /**
   * Sends this version to the store, and returns how its bytes were verified.
   *
   * @param givenPlace empty for an ordinary write
   * @param condition headers such as {@code If-None-Match}
   */
  public Proof put(
      RemoteKeys keys,
      RepresentationFields fields,
      Optional<GivenVersion> givenPlace,
      Map<String, String> condition)
      throws IOException {
    Map<String, String> headers = new HashMap<>(condition);
    fields
        .values()
        .forEach((name, bytes) ->
            headers.put(
                name,
                new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)));
    headers.put(KvProtocol.RAW_BODY_HEADER, "raw");
    GivenTimes times =
        new GivenTimes(Optional.of(source.lastModified()), Optional.empty(), givenPlace);
    ProvedBody body = new ProvedBody(source);
    try {
      keys.put(
          Call.of("PUT", givenPlace.isPresent() ? KvProtocol.VERSIONS_ROUTE : "/kv")
              .with("key", key)
              .withHeaders(headers),
          source.size() > SMALL_BYTES ? body : body.inMemory(),
          times);
      return body.proof();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
