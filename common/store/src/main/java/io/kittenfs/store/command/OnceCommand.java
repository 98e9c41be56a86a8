package io.kittenfs.store.command;

import com.google.common.base.Preconditions;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.record.BlobId;
import io.kittenfs.store.record.BlobValue;
import io.kittenfs.store.record.InlineValue;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.Stored;
import io.kittenfs.store.record.StoredRecord;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stores a value unless the same request has already stored it: then returns the same result again,
 * whatever has happened to the key since. Only successful requests are remembered.
 *
 * @param slot the slot of the key
 * @param request identifies the request together with its key; the result is stored under it
 * @param digest of everything that the request contains, 32 bytes
 * @param nowMillis the leader's clock, in milliseconds since 1970
 * @param change stores the value
 */
public record OnceCommand(
    int slot, Key request, byte[] digest, long nowMillis, StoreCommand<Stored> change)
    implements StoreCommand<Stored> {
  /** How long results are kept. */
  public static final Duration REMEMBERED = Duration.ofMinutes(10);

  private static final int DIGEST_BYTES = 32;

  /** In place of a value, which the result does not contain. */
  private static final BlobId NO_VALUE = new BlobId("0".repeat(BlobId.BYTES));

  /** The maximum size of a result without the fields of its value. */
  private static final int RESULT_BYTES_MAX = 2 * Key.MAX_BYTES + 512;

  /** Checks what is read from a log. */
  public OnceCommand {
    StoreCommand<?> put = change instanceof KeepingCommand<?> keeping ? keeping.change() : change;
    Preconditions.checkArgument(put instanceof PutCommand, "only a put is remembered");
  }

  @Override
  public Stored apply(StoreTransaction transaction) {
    SlotState state = transaction.view().writable(slot);
    int generation = state.generation();
    KeyHash hash = request.hash();
    Optional<StoredRecord> earlier =
        transaction
            .view()
            .record(Layer.ANSWERS, slot, generation, hash)
            .filter(it -> it.metadata().written().plus(REMEMBERED).toEpochMilli() > nowMillis);
    if (earlier.isPresent()) {
      InlineValue result = (InlineValue) earlier.get().value();
      return decode(ByteBuffer.wrap(result.array(), result.offset(), result.length()));
    }
    Stored stored = change.apply(transaction);
    transaction.put(Layer.ANSWERS, slot, generation, hash, record(stored));
    transaction.logChange(slot, state, hash);
    return stored;
  }

  private StoredRecord record(Stored stored) {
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
            request,
            of.version(),
            now,
            now,
            RepresentationFields.ofType("application/octet-stream"),
            bytes.length,
            sha256,
            Optional.empty()),
        new InlineValue(bytes, 0, bytes.length, sha256.asBytes()));
  }

  private Stored decode(ByteBuffer in) {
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
    return new Stored(StoredRecord.decode(metadata).metadata(), created, true);
  }

  @Override
  public Stream<BlobValue> blobs() {
    return change.blobs();
  }

  @Override
  public int weight() {
    return StoreCommand.super.weight() + RESULT_BYTES_MAX;
  }
}
