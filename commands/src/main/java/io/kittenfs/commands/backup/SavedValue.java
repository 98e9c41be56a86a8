package io.kittenfs.commands.backup;

import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import com.google.common.io.ByteStreams;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.client.Body;
import io.kittenfs.client.Value;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.Spool;
import io.kittenfs.commands.StoredFields;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.wire.VersionDetails;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A value that was read from a backup.
 *
 * @param fields its stored fields and its digest, as a GET returns them
 * @param storedBy names the token that stored it; empty if that is unknown
 * @param spool the temporary file with a large value
 */
@RecordBuilder
record SavedValue(
    String key,
    Map<String, String> fields,
    GivenTimes times,
    String storedBy,
    Body body,
    Optional<Path> spool)
    implements Closeable, SavedValueBuilder.With {
  /** The route for held values. */
  static final String HELD_ROUTE = "/kv:held";

  /** Larger values are buffered on disk instead of in memory. */
  private static final int SMALL_BYTES = 1 << 20;

  private static final String DIGEST = "Repr-Digest";

  /**
   * A value as a backup has it.
   *
   * @param fields its stored fields
   * @param digest its {@code Repr-Digest}
   */
  record Content(Map<String, String> fields, String digest, long size, InputStream bytes) {}

  /**
   * Reads a value.
   *
   * @throws CommandFailure when it is damaged
   */
  static SavedValue read(KeyLine line, Content content) throws IOException {
    Map<String, String> fields = new HashMap<>(content.fields());
    line.fields()
        .ifPresent(latest -> {
          fields.keySet().removeAll(VersionDetails.MUTABLE_FIELDS);
          fields.putAll(latest);
        });
    GivenTimes times = line.times();
    HashingInputStream bytes = new HashingInputStream(Hashing.sha256(), content.bytes());
    Optional<Path> spool =
        content.size() > SMALL_BYTES ? Optional.of(Spool.of(bytes)) : Optional.empty();
    Body body = spool.isPresent() ? Body.of(spool.get()) : Body.of(bytes.readAllBytes());
    fields.put(DIGEST, Metadata.reprDigestOf(bytes.hash()));
    String storedBy =
        times.version().map(place -> place.origin().storedBy()).orElse(line.storedBy());
    SavedValue value = new SavedValue(line.key().text(), fields, times, storedBy, body, spool);
    if (!fields.get(DIGEST).equals(content.digest())) {
      value.close();
      throw damaged();
    }
    return value;
  }

  /** A delete marker, which has a line in the list but no value. */
  static SavedValue deleteMarker(KeyLine line) {
    return new SavedValue(
        line.key().text(), Map.of(), line.times(), "", Body.of(new byte[0]), Optional.empty());
  }

  /** This value without its version id, to be stored as a new version. */
  SavedValue withoutId() {
    return withTimes(new GivenTimes(times.modified(), times.expires()));
  }

  /** This value as a new version that keeps the name of its author. */
  SavedValue asNewVersionWithAuthor() {
    return withTimes(times.with(GivenVersion.ofObject(storedBy)));
  }

  /** Leaves out the lock, for a restore without versions. */
  SavedValue unlocked() {
    return withFields(Maps.filterKeys(fields, name -> !name.equals(RepresentationFields.LOCK)));
  }

  ObjectLock lock() {
    return ObjectLock.parse(fields.getOrDefault(RepresentationFields.LOCK, ""));
  }

  /**
   * Whether the newer versions of its key must be stored first. No version can be placed above a
   * locked one, and a version that shares the bytes of a newer one needs those bytes.
   */
  boolean mustWaitForNewerVersions() {
    return fields.containsKey(RepresentationFields.LOCK)
        || times.version().filter(place -> !place.origin().sameAs().isEmpty()).isPresent();
  }

  /** This value as an old version that ended when it expired. */
  SavedValue asExpired() {
    GivenVersion was = times.version().orElseThrow();
    GivenVersion old =
        new GivenVersion(was.id(), was.kind(), was.isNull(), times.expires(), was.origin());
    return withTimes(new GivenTimes(times.modified(), Optional.empty(), Optional.of(old)));
  }

  /**
   * Verifies the digest of a value, without keeping its bytes. Fails if the value is damaged, as
   * {@link #read} does.
   */
  static void check(Content content) throws IOException {
    HashingInputStream bytes = new HashingInputStream(Hashing.sha256(), content.bytes());
    ByteStreams.exhaust(bytes);
    if (!Metadata.reprDigestOf(bytes.hash()).equals(content.digest())) {
      throw damaged();
    }
  }

  private static CommandFailure damaged() {
    return new CommandFailure("its version is damaged in the backup");
  }

  boolean hasContentOf(ListingEntry listed) {
    return RemoteKeys.entry(listed).hasDigest(fields.get(DIGEST));
  }

  /** Whether the header of a response shows this value, with its fields and its expiry. */
  boolean matchesResponse(Value present) {
    Map<String, String> shown = StoredFields.of(present);
    shown.put(DIGEST, present.header(DIGEST).orElse(null));
    return shown.equals(Maps.filterKeys(fields, name -> !name.equals(RepresentationFields.LOCK)))
        && present
            .expiresAt()
            .equals(times.expires().map(time -> time.truncatedTo(ChronoUnit.SECONDS)));
  }

  /** Sends this value to a route, with the header fields of a condition. */
  void put(RemoteKeys keys, String route, Map<String, String> condition) throws IOException {
    Map<String, String> headers = StoredFields.putHeaders(fields, body.length());
    headers.putAll(condition);
    keys.put(Call.of("PUT", route).with("key", key).withHeaders(headers), body, times);
  }

  @Override
  public void close() throws IOException {
    if (spool.isPresent()) {
      Files.delete(spool.get());
    }
  }
}
