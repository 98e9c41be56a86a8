package io.kittenfs.store.command;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.PutOutcome;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.store.value.BlobValue;
import io.kittenfs.store.value.InlineValue;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/**
 * A request with an idempotency key. Its result is stored in {@link Layer#ANSWERS}, so that a
 * repeat gets the same result, whatever has happened to the key since. Only successful requests are
 * remembered.
 *
 * @param name identifies the request together with its key; the result is stored under it
 * @param digest of everything that the request contains, 32 bytes
 */
public record RememberedRequest(Key name, byte[] digest) {
  /** How long the result of a request is remembered. */
  public static final Duration RETENTION = Duration.ofMinutes(10);

  private static final int DIGEST_BYTES = 32;

  /**
   * A placeholder blob id. A result is encoded as a record, which needs a value, but only its
   * metadata is remembered.
   */
  private static final BlobId NO_VALUE = new BlobId("0".repeat(BlobId.BYTES));

  /**
   * The result of an earlier attempt, if there was one.
   *
   * @throws Refusal KEY_REUSED when a different request used the same idempotency key
   */
  Optional<PutOutcome> findResult(StoreTransaction transaction, int slot, long nowMillis) {
    int generation = transaction.view().requireWritable(slot).generation();
    return transaction
        .view()
        .record(Layer.ANSWERS, slot, generation, name.hash())
        .filter(it -> it.metadata().written().plus(RETENTION).toEpochMilli() > nowMillis)
        .map(it -> (InlineValue) it.value())
        .map(result -> decode(ByteBuffer.wrap(result.array(), result.offset(), result.length())));
  }

  /**
   * Stores the result. Its age is later derived from {@code version}, so that must be a version
   * from the time of the request.
   */
  void saveResult(
      StoreTransaction transaction, int slot, long nowMillis, PutOutcome result, long version) {
    SlotState state = transaction.view().requireWritable(slot);
    transaction.put(
        Layer.ANSWERS,
        slot,
        state.generation(),
        name.hash(),
        transaction.withDatesOfCommand(record(result, version, nowMillis)));
    transaction.logChange(slot, state, name.hash());
  }

  private StoredRecord record(PutOutcome stored, long version, long nowMillis) {
    Metadata of = stored.metadata();
    byte[] metadata =
        new StoredRecord(of, new BlobValue(NO_VALUE, of.size(), of.digest().asBytes(), 0)).encode();
    byte[] bytes =
        ByteBuffer.allocate(DIGEST_BYTES + 1 + metadata.length)
            .put(digest)
            .put((byte) (stored.created() ? 1 : 0))
            .put(metadata)
            .array();
    HashCode sha256 = Hashing.sha256().hashBytes(bytes);
    Instant now = Instant.ofEpochMilli(nowMillis);
    return new StoredRecord(
        new Metadata(
            name,
            version,
            now,
            now,
            RepresentationFields.ofType("application/octet-stream"),
            bytes.length,
            sha256,
            Optional.empty()),
        new InlineValue(bytes, 0, bytes.length, sha256.asBytes()));
  }

  private PutOutcome decode(ByteBuffer in) {
    byte[] before = new byte[DIGEST_BYTES];
    in.get(before);
    if (!Arrays.equals(before, digest)) {
      throw new Refusal(
          ErrorCode.KEY_REUSED,
          "Another request for this key had the same Idempotency-Key. Send a new one with each"
              + " request, and the same only to repeat it. Nothing was stored.");
    }
    boolean created = in.get() == 1;
    byte[] metadata = new byte[in.remaining()];
    in.get(metadata);
    return new PutOutcome(StoredRecord.decode(metadata).metadata(), created, true);
  }
}
