package io.kittenfs.store.command;

import io.kittenfs.store.record.BlobValue;
import io.kittenfs.store.record.Layer;
import java.util.stream.Stream;

/**
 * Does what another command does, and keeps the value that it deletes or replaces, so that {@link
 * UndoCommand} can bring it back.
 *
 * @param change a {@link PutCommand}, a {@link DatedPutCommand} or a {@link DeleteCommand}
 */
public record KeepingCommand<R>(StoreCommand<R> change) implements StoreCommand<R> {
  @Override
  public R apply(StoreTransaction transaction) {
    return change.apply(transaction.with(Retention.ofFormat4(Layer.KEPT)));
  }

  @Override
  public Stream<BlobValue> blobs() {
    return change.blobs();
  }
}
