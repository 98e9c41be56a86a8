package io.kittenfs.store.record;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.value.InlineValue;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Tells the feed about a change of a key that leaves no record with a new version: a deletion, an
 * expiry, or a new time to live or tags. A mark is stored as a record with a value of one byte.
 */
public enum ChangeMark {
  DELETED('d'),
  EXPIRED('e'),

  /** The key's time to live or its tags have changed. */
  TOUCHED('t');

  /** How long marks are kept. */
  public static final Duration LIFETIME = Duration.ofDays(7);

  /** A slot keeps as many marks as it has keys, but at least this many. */
  public static final int MIN_KEPT_PER_SLOT = 1_000;

  private final byte code;

  ChangeMark(char code) {
    this.code = (byte) code;
  }

  /** The record of this mark. */
  public StoredRecord record(Key key, long version) {
    byte[] value = {code};
    HashCode digest = Hashing.sha256().hashBytes(value);
    return new StoredRecord(
        new Metadata(
            key,
            version,
            Instant.EPOCH,
            Instant.EPOCH,
            RepresentationFields.ofType(""),
            1,
            digest,
            Optional.empty()),
        new InlineValue(value, 0, 1, digest.asBytes()));
  }

  /** Whether a record stores this mark. */
  public boolean isStoredIn(StoredRecord record) {
    return record.value() instanceof InlineValue value && value.array()[value.offset()] == code;
  }
}
