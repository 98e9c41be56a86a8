package io.kittenfs.store.command;

import com.google.common.hash.HashCode;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.event.EventType;
import io.kittenfs.store.record.PutOutcome;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.BlobValue;
import io.kittenfs.store.value.StagedValue;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stores a value under a key if the condition holds.
 *
 * @param slot the slot of the key
 * @param value a staged value; a large one is in a blob that no record names yet
 * @param fields describe the value; they include a type
 * @param ttl the time until the key expires, in whole milliseconds; empty for never
 * @param nowMillis the leader's clock, in milliseconds since 1970
 * @param modified when the value was last changed, and created if its key is new
 * @param expires when the key expires; empty to leave that to the time to live
 * @param placement where a value from a backup goes; empty for an ordinary write
 * @param joins if the value completes a multipart upload, the key of any of its parts. From then on
 *     the value counts against the quota in place of the parts
 * @param event the type of the event for webhooks
 * @param overdraws whether the quota's limits for an undo apply
 */
@RecordBuilder
public record PutCommand(
    int slot,
    Key key,
    StagedValue value,
    RepresentationFields fields,
    Precondition condition,
    Optional<Duration> ttl,
    long nowMillis,
    Instant modified,
    Optional<Instant> expires,
    Optional<Placement> placement,
    Optional<Key> joins,
    EventType event,
    boolean overdraws,
    WriteContext context)
    implements StoreCommand<PutOutcome>, PutCommandBuilder.With {
  /** An ordinary put without a condition or a time to live. */
  public static PutCommand of(
      int slot, Key key, StagedValue value, RepresentationFields fields, long nowMillis) {
    return builder(slot, key, value, fields, nowMillis).build();
  }

  /** Begins with the components of {@link #of}. */
  public static PutCommandBuilder builder(
      int slot, Key key, StagedValue value, RepresentationFields fields, long nowMillis) {
    return PutCommandBuilder.builder()
        .slot(slot)
        .key(key)
        .value(value)
        .fields(fields)
        .condition(new Precondition.None())
        .nowMillis(nowMillis)
        .modified(Instant.ofEpochMilli(nowMillis))
        .event(EventType.PUT)
        .context(WriteContext.NONE);
  }

  @Override
  public PutOutcome apply(StoreTransaction transaction) {
    transaction.events().setCreationEventType(event);
    joins
        .flatMap(PartKey::of)
        .ifPresent(part ->
            BucketName.of(key)
                .ifPresent(bucket -> transaction.usage().markUploadJoined(part.upload(), bucket)));

    Optional<PutOutcome> earlier =
        context.once().flatMap(it -> it.findResult(transaction, slot, nowMillis));
    if (earlier.isPresent()) {
      return earlier.get();
    }
    PutOutcome stored =
        placement.isPresent()
            ? placement.get().store(this, transaction)
            : storeAsPresent(transaction);
    context
        .once()
        .ifPresent(
            it -> it.saveResult(transaction, slot, nowMillis, stored, stored.metadata().version()));
    return stored;
  }

  PutOutcome storeAsPresent(StoreTransaction transaction) {
    History history = History.of(transaction, slot, key, nowMillis);
    Optional<Metadata> present = history.present().map(StoredRecord::metadata);
    condition.require(present);
    if (context.holds()) {
      history.requireSafePut(ttl.isPresent() || expires.isPresent());
    }

    StoredRecord record =
        record(
            transaction.nextVersion(nowMillis),
            present.map(Metadata::created).orElse(modified),
            expires.or(() -> ttl.map(history.time()::expiryAfter)));
    if (overdraws) {
      transaction.usage().enforceQuotasOfUndo();
    } else {
      transaction.usage().enforceQuotas();
    }
    Metadata stored = history.store(record, false).metadata();
    assert history.isConsistent() : key;
    return new PutOutcome(stored, present.isEmpty());
  }

  /** The value as a record of the store. */
  public StoredRecord record(long version, Instant created, Optional<Instant> expiry) {
    return new StoredRecord(
        new Metadata(
            key,
            version,
            created,
            modified,
            fields,
            value.size(),
            HashCode.fromBytes(value.digest()),
            expiry),
        value);
  }

  @Override
  public Stream<BlobValue> blobs() {
    return BlobValue.of(value).stream();
  }

  @Override
  public int weight() {
    return StoreCommand.super.weight() + StoredRecord.maxEncodedBytes(key, fields, value);
  }
}
