package io.kittenfs.store;

import com.google.common.hash.Hashing;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.RequestText;
import io.kittenfs.model.event.EventType;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.store.value.StagedValue;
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
 * @param once the idempotency key: a repeated request with it returns the first result again. May
 *     be empty
 * @param times the times that the client supplies, as when it restores a backup
 * @param holds whether the replaced value is held, as for a safe_write token
 * @param joins if the value completes a multipart upload, the key of any of its parts
 * @param author as {@link ChangeOptions#author}
 * @param event as {@link ChangeOptions#event}
 * @param overdraws whether the quota's limits for an undo apply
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
    EventType event,
    boolean overdraws) {
  /** A request that raises the ordinary event of a put. */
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
    this(value, fields, condition, ttl, once, times, holds, joins, author, EventType.PUT, false);
  }

  /** A request without an author that completes no multipart upload. */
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

  /** A request without an idempotency key and without given times. */
  public PutRequest(
      StagedValue value,
      RepresentationFields fields,
      Precondition condition,
      Optional<Duration> ttl) {
    this(value, fields, condition, ttl, Optional.empty(), GivenTimes.NONE, false);
  }

  /** The digest of this request, which is stored with its result. It must never change. */
  byte[] digest() {
    Optional<String> fingerprint = once.flatMap(IdempotencyKey::fingerprint);
    if (fingerprint.isPresent()) {
      return Hashing.sha256().hashUnencodedChars(fingerprint.get()).asBytes();
    }
    return Hashing.sha256()
        .newHasher()
        .putBytes(value.digest())
        .putUnencodedChars(
            RequestText.of(
                fields
                    .without(RepresentationFields.S3_EXPIRES)
                    .without(RepresentationFields.S3_CHECKSUM)
                    .values()))
        .putUnencodedChars(RequestText.of(condition))
        .putUnencodedChars(RequestText.of(ttl))
        .putUnencodedChars(times.requestText())
        .hash()
        .asBytes();
  }
}
