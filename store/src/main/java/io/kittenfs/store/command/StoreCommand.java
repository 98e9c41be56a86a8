package io.kittenfs.store.command;

import io.kittenfs.log.Command;
import io.kittenfs.store.value.BlobValue;
import java.util.stream.Stream;

/**
 * A change of a store. Applying it is a pure function of the transaction and the command. Each
 * command is a record with a tag in {@link StoreCodec}, and none contains another.
 */
public interface StoreCommand<R> extends Command<R> {
  /** Changes the store and returns the result, or throws a {@link io.kittenfs.error.Refusal}. */
  R apply(StoreTransaction transaction);

  /** A command that a client's request causes has this as a component. */
  default WriteContext context() {
    return WriteContext.NONE;
  }

  /** Whether the command may be the first of a store. */
  default boolean formatsStore() {
    return false;
  }

  /** Whether the command gives the store a slot. */
  default boolean takesSlot() {
    return false;
  }

  /** The large values in this command. */
  default Stream<BlobValue> blobs() {
    return Stream.empty();
  }
}
