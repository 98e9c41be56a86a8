package io.kittenfs.store.command;

import com.google.common.base.Preconditions;
import io.kittenfs.model.Key;
import io.kittenfs.store.record.PutOutcome;
import java.time.Duration;
import java.util.Optional;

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
public record IdempotentPut(
    int slot, Key request, byte[] digest, long nowMillis, StoreCommand<PutOutcome> change)
    implements StoreCommand<PutOutcome> {
  /**
   * How long the result of a request is remembered, so that a repeat of the request gets the same
   * result.
   */
  public static final Duration RESULT_RETENTION = Duration.ofMinutes(10);

  /** Checks what is read from a log. */
  public IdempotentPut {
    StoreCommand<?> put = RetiringCommand.unwrap(change);
    Preconditions.checkArgument(
        put instanceof PutCommand
            || put instanceof DatedPutCommand
            || put instanceof AddVersionCommand
            || put instanceof AddVersionCommand.OfFormat7
            || put instanceof SavedObjectCommand
            || put instanceof RepairCommand,
        "only a put is remembered");
  }

  @Override
  public PutOutcome apply(StoreTransaction transaction) {
    RememberedResult result = new RememberedResult(slot, request, digest, nowMillis);
    Optional<PutOutcome> earlier = result.find(transaction);
    if (earlier.isPresent()) {
      return earlier.get();
    }
    PutOutcome stored = change.apply(transaction);
    result.save(transaction, stored, stored.metadata().version());
    return stored;
  }

  @Override
  public Optional<StoreCommand<?>> wrapped() {
    return Optional.of(change);
  }

  @Override
  public int weight() {
    return StoreCommand.super.weight() + RememberedResult.MAX_BYTES;
  }
}
