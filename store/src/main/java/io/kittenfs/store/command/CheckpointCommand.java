package io.kittenfs.store.command;

import io.kittenfs.store.record.Checkpoint;

/**
 * Changes nothing, and returns the digests of the store as of this place in its log, which are the
 * same on every copy.
 *
 * @param number a random number that no other checkpoint has
 * @param verify whether each copy should also verify its data on the disk soon
 */
public record CheckpointCommand(long number, boolean verify) implements StoreCommand<Checkpoint> {
  @Override
  public Checkpoint apply(StoreTransaction transaction) {
    return transaction.checkpoint(number);
  }
}
