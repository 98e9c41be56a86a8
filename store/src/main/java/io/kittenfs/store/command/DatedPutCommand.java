package io.kittenfs.store.command;

import com.google.common.base.Preconditions;
import io.kittenfs.store.record.PutOutcome;
import java.time.Instant;
import java.util.Optional;

/**
 * Stores a value with times that its client gives, in milliseconds since 1970.
 *
 * @param modifiedMillis when the value was last changed, and created if its key is new
 * @param expiresMillis when the key expires; 0 to leave that to the time to live
 * @param put a {@link PutCommand}
 */
public record DatedPutCommand(long modifiedMillis, long expiresMillis, StoreCommand<PutOutcome> put)
    implements StoreCommand<PutOutcome> {
  /** Checks what is read from a log. */
  public DatedPutCommand {
    Preconditions.checkArgument(put instanceof PutCommand, "only a put has times");
  }

  @Override
  public PutOutcome apply(StoreTransaction transaction) {
    Optional<Instant> expires =
        expiresMillis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(expiresMillis));
    return ((PutCommand) put).apply(transaction, Instant.ofEpochMilli(modifiedMillis), expires);
  }

  @Override
  public Optional<StoreCommand<?>> wrapped() {
    return Optional.of(put);
  }
}
