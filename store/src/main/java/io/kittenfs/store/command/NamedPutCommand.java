package io.kittenfs.store.command;

import io.kittenfs.model.event.EventType;
import io.kittenfs.store.record.PutOutcome;
import java.util.Optional;

/**
 * Applies a command that stores a value, and gives the resulting webhook event the given type
 * instead of the default type for a put.
 *
 * @param type the name of an {@link EventType}
 */
public record NamedPutCommand(String type, StoreCommand<PutOutcome> put)
    implements StoreCommand<PutOutcome> {
  @Override
  public PutOutcome apply(StoreTransaction transaction) {
    transaction.events().setCreationEventType(EventType.valueOf(type));
    return put.apply(transaction);
  }

  @Override
  public Optional<StoreCommand<?>> wrapped() {
    return Optional.of(put);
  }
}
