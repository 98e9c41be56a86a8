package io.kittenfs.store;

import com.google.common.hash.Hashing;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.model.EventType;
import io.kittenfs.model.GivenTimes;
import io.kittenfs.model.GivenVersion;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.record.StagedValue;
import java.time.Duration;
import java.util.Optional;

/**
 * A value to store under a key. Immutable.
 *
 * @param value staged by {@link Store#newValue}
 * @param fields describe the value; they include a type
 * @param condition must hold, or the value is not stored
 * @param ttl the time until the key expires, 1 ms to 100 years, in whole milliseconds; empty for
 *     never
 * @param once distinguishes this request from others for the same key; if it is repeated, it
 *     returns the same result again. Empty if that does not matter
 * @param times those that the client gives
 * @param holds whether a value that it replaces is held; see {@link Store#deleteAndHold}
 * @param joins the key of a part, if the value is the object of its upload
 * @param author as {@link ChangeOptions#author}
 * @param event as {@link ChangeOptions#event}
 */
public record PutRequest(
    StagedValue value,
    RepresentationFields fields,
    Precondition condition,
    Optional<Duration> ttl,
    Optional<IdempotencyKey> once,
    GivenTimes times,
    boolean holds,
    Optional<Key> joins,
    String author,
    EventType event) {
  /** A value whose event is that of a put. */
  public PutRequest(
      StagedValue value,
      RepresentationFields fields,
      Precondition condition,
      Optional<Duration> ttl,
      Optional<IdempotencyKey> once,
      GivenTimes times,
      boolean holds,
      Optional<Key> joins,
      String author) {
    this(value, fields, condition, ttl, once, times, holds, joins, author, EventType.PUT);
  }

  /** A value that joins no parts. */
  public PutRequest(
      StagedValue value,
      RepresentationFields fields,
      Precondition condition,
      Optional<Duration> ttl,
      Optional<IdempotencyKey> once,
      GivenTimes times,
      boolean holds) {
    this(value, fields, condition, ttl, once, times, holds, Optional.empty(), "");
  }

  /** A value whose request is not recognised when it is repeated. */
  public PutRequest(
      StagedValue value,
      RepresentationFields fields,
      Precondition condition,
      Optional<Duration> ttl) {
    this(value, fields, condition, ttl, Optional.empty(), GivenTimes.NONE, false);
  }

  /**
   * The digest of this request. It is stored with the result, so it is the same in all releases.
   */
  byte[] digest() {
    Optional<String> fingerprint = once.flatMap(IdempotencyKey::fingerprint);
    if (fingerprint.isPresent()) {
      return Hashing.sha256().hashUnencodedChars(fingerprint.get()).asBytes();
    }
    return Hashing.sha256()
        .newHasher()
        .putBytes(value.digest())
        .putUnencodedChars(
            fields
                .without(RepresentationFields.S3_EXPIRES)
                .without(RepresentationFields.S3_CHECKSUM)
                .values()
                .toString())
        .putUnencodedChars(condition.toString())
        .putUnencodedChars(ttl.toString())
        .putUnencodedChars(
            times.isEmpty()
                ? ""
                : "GivenTimes[modified=%s, expires=%s]%s"
                    .formatted(
                        times.modified(),
                        times.expires(),
                        times.version().map(PutRequest::text).orElse("")))
        .hash()
        .asBytes();
  }

  private static String text(GivenVersion place) {
    return "GivenVersion[id=%s, kind=%s, isNull=%s, ended=%s]"
        .formatted(place.id(), place.kind(), place.isNull(), place.ended());
  }
}
