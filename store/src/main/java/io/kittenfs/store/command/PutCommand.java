package io.kittenfs.store.command;

import com.google.common.hash.HashCode;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.record.PutOutcome;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.BlobValue;
import io.kittenfs.store.value.StagedValue;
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
    implements StoreCommand<PutOutcome> {

  @Override
  public PutOutcome apply(StoreTransaction transaction) {
    return apply(transaction, Instant.ofEpochMilli(nowMillis), Optional.empty());
  }

  /** Stores the value with these times. */
  PutOutcome apply(StoreTransaction transaction, Instant modified, Optional<Instant> expires) {
    History history = History.of(transaction, slot, key, nowMillis);
    Optional<Metadata> present = history.present().map(StoredRecord::metadata);
    condition.require(present);
    Retention retention = transaction.retention();
    boolean willExpire = ttl.isPresent() || expires.isPresent();
    if (retention.holds() && retention.isOfFormat4() && present.isPresent()) {
      Format4Commands.requireSafePut(
          transaction.view().heldInFormat4(slot, transaction.view().slot(slot).generation(), hash),
          present.get(),
          willExpire);
    } else if (retention.holds()
        && !retention.isOfFormat4()
        && willExpire
        && (present.isPresent()
            || history.entries().newestRestorable(history.time()).isPresent())) {
      throw safeWriteTtlRefusal();
    }

    StoredRecord record =
        record(
            transaction.nextVersion(nowMillis),
            present.map(Metadata::created).orElse(modified),
            modified,
            expires.or(() -> ttl.map(history.time()::expiryAfter)));
    transaction.usage().enforceQuotas();
    Metadata stored = history.store(record, false).metadata();
    assert history.isConsistent() : key;
    return new PutOutcome(stored, present.isEmpty());
  }

  /**
   * The refusal for a safe_write token that sets a time to live on an existing or restorable key.
   * Otherwise the token could store the same bytes with a time to live, and nobody would notice the
   * coming loss until the value that undo could restore is gone, too.
   */
  static Refusal safeWriteTtlRefusal() {
    return new Refusal(
        ErrorCode.CONFLICT,
        "The right safe_write sets no time to live on a key that exists, or that undo can bring back. Use a new key. Nothing was changed.");
  }

  StoredRecord record(long version, Instant created, Instant modified, Optional<Instant> expires) {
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

  /**
   * The content of this command as a record with version 0, so that the command can be encoded in
   * the format of records.
   */
  private StoredRecord unversioned() {
    Instant now = Instant.ofEpochMilli(nowMillis);
    return record(0, now, now, Optional.empty());
  }
}
