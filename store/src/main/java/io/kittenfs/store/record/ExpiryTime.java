package io.kittenfs.store.record;

import io.kittenfs.model.Metadata;
import io.kittenfs.model.history.SkippedTime;
import java.time.Duration;
import java.time.Instant;

/**
 * The time by which the keys of a store expire. A key that has expired stays expired even if a
 * clock is set back, because its version shows which time had been reached. Immutable.
 *
 * @param millis the time, in milliseconds since 1970
 * @param reached a version whose time the store has reached, perhaps by a clock that was ahead;
 *     that time expires only records up to this version
 */
public record ExpiryTime(long millis, long reached) {
  /** Whether the key of a record has expired. */
  public boolean hasExpired(StoredRecord record) {
    if (record.metadata().expires().isEmpty()) {
      return false;
    }
    long end = record.metadata().expires().get().toEpochMilli();
    return end <= millis
        || (record.metadata().version() <= reached && end <= reached / Metadata.VERSIONS_PER_MILLI);
  }

  /**
   * Whether the time to live of a record has ended only because the clock has jumped ahead. Reads
   * do not find such a record, but it is not erased, so it is back if the clock is corrected.
   */
  public boolean hasExpiredOnlyBy(SkippedTime skipped, StoredRecord record) {
    Instant now = Instant.ofEpochMilli(millis);
    return record
        .metadata()
        .expires()
        .filter(end -> !end.isAfter(now))
        .filter(end -> !skipped.hasEnded(record.metadata().written(), end, now))
        .isPresent();
  }

  /** The time at which a time to live that begins now ends. */
  public Instant expiryAfter(Duration ttl) {
    return Instant.ofEpochMilli(millis + ttl.toMillis());
  }
}
