package io.kittenfs.store.command;

import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.record.ChangeMark;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoredRecord;
import java.time.Duration;
import java.util.Optional;

/**
 * Sets the time to live of a key if the condition holds. Its value does not change, and neither
 * does its version, unless a clock was set back. Returns the new metadata; empty if there is no
 * such key.
 *
 * @param slot the slot of the key
 * @param hash the hash of the key
 * @param condition must hold, or nothing changes
 * @param ttl the time until the key expires, in whole milliseconds; empty for never
 * @param nowMillis the leader's clock, in milliseconds since 1970
 */
public record TouchCommand(
    int slot,
    KeyHash hash,
    Precondition condition,
    Optional<Duration> ttl,
    long nowMillis,
    WriteContext context)
    implements KeyChange {

  @Override
  public Optional<Metadata> change(StoreTransaction transaction) {
    SlotState state = transaction.view().requireWritable(slot);
    ExpiryTime time = transaction.view().expiryTime(nowMillis);
    Optional<StoredRecord> present =
        transaction
            .view()
            .record(slot, state.generation(), hash)
            .filter(record -> !time.hasExpired(record));
    condition.require(present.map(StoredRecord::metadata));
    if (present.isEmpty()) {
      return Optional.empty();
    }
    StoredRecord touched =
        transaction
            .timelines()
            .withExpiry(present.get(), ttl.map(time::expiryAfter), time.millis());
    if (time.hasExpired(touched)) {
      // The store's time has already passed the new expiry time, because a clock was ahead
      // earlier. Give the record a new version, so that this earlier time does not expire it.
      touched =
          transaction.withDatesOfCommand(touched.withVersion(transaction.nextVersion(nowMillis)));
    }
    transaction.writeKeepingValue(slot, state.generation(), hash, present.get(), touched);
    transaction.reportChange(
        slot, state, hash, touched.metadata().key(), ChangeMark.TOUCHED, nowMillis);
    return Optional.of(touched.metadata());
  }
}
