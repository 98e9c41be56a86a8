package io.kittenfs.store.command;

import com.google.common.hash.HashCode;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.record.BlobValue;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StagedValue;
import io.kittenfs.store.record.Stored;
import io.kittenfs.store.record.StoredRecord;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stores a value under a key if the condition holds.
 *
 * @param slot the slot of the key
 * @param key the key of the value
 * @param hash the hash of the key
 * @param value a staged value; a large one is in a blob that no record names yet
 * @param fields describe the value; they include a type
 * @param condition must hold, or the value is not stored
 * @param ttl the time until the key expires, in whole milliseconds; empty for never
 * @param nowMillis the leader's clock, in milliseconds since 1970
 */
public record PutCommand(
    int slot,
    Key key,
    KeyHash hash,
    StagedValue value,
    RepresentationFields fields,
    Precondition condition,
    Optional<Duration> ttl,
    long nowMillis)
    implements StoreCommand<Stored> {

  @Override
  public Stored apply(StoreTransaction transaction) {
    return apply(transaction, Instant.ofEpochMilli(nowMillis), Optional.empty());
  }

  /** Stores the value with these times. */
  Stored apply(StoreTransaction transaction, Instant modified, Optional<Instant> expires) {
    SlotState state = transaction.view().writable(slot);
    ExpiryTime time = transaction.view().time(nowMillis);
    History history = new History(transaction, slot, state, hash, time);
    Optional<Metadata> present = history.present().map(StoredRecord::metadata);
    condition.require(present);
    if (transaction.holds() && present.isPresent()) {
      if (ttl.isPresent() || expires.isPresent()) {
        throw HoldingCommand.wouldExpire();
      }
      HoldingCommand.requireRoom(
          transaction.view().held(slot, state.generation(), hash), present.get());
    }

    StoredRecord record =
        record(
            transaction.nextVersion(nowMillis),
            present.map(Metadata::created).orElse(modified),
            modified,
            expires.or(() -> ttl.map(time::after)));
    transaction.usage().obeyQuotas();
    history.store(record);
    transaction.changed(slot, state, hash, key);
    return new Stored(record.metadata(), present.isEmpty());
  }

  private StoredRecord record(
      long version, Instant created, Instant modified, Optional<Instant> expires) {
    return new StoredRecord(
        new Metadata(
            key,
            version,
            created,
            modified,
            fields,
            value.size(),
            HashCode.fromBytes(value.digest()),
            expires),
        value);
  }

  @Override
  public Stream<BlobValue> blobs() {
    return BlobValue.of(value).stream();
  }

  int weightOfParts() {
    return Integer.BYTES
        + Long.BYTES
        + CommandParts.weight(condition)
        + CommandParts.weightOfRecord(key, fields, value);
  }

  void encode(ByteBuffer out) {
    out.putInt(slot);
    CommandParts.putCondition(out, condition);
    CommandParts.putTtl(out, ttl);
    CommandParts.putRecord(out, unversioned());
  }

  static PutCommand decode(ByteBuffer in) {
    int slot = in.getInt();
    Precondition condition = CommandParts.condition(in);
    Optional<Duration> ttl = CommandParts.ttl(in);
    StoredRecord record = CommandParts.record(in);
    Metadata metadata = record.metadata();
    return new PutCommand(
        slot,
        metadata.key(),
        metadata.key().hash(),
        record.value(),
        metadata.fields(),
        condition,
        ttl,
        metadata.modified().toEpochMilli());
  }

  /** The content of this command as a record, so that both have the same format. */
  private StoredRecord unversioned() {
    Instant now = Instant.ofEpochMilli(nowMillis);
    return record(0, now, now, Optional.empty());
  }
}
