package io.kittenfs.store.legacy;

import io.kittenfs.store.command.StoreCommand;
import io.kittenfs.store.command.StoreTransaction;
import io.kittenfs.store.command.WriteContext;
import io.kittenfs.store.value.BlobValue;
import java.util.stream.Stream;

/**
 * A write from an old log, which acts as its format defined.
 *
 * @param format {@link #FORMAT_4} for one that keeps at most one former value of a key, or {@link
 *     #FORMAT_6} for a version from a backup
 */
public record LegacyWrite<R>(int format, StoreCommand<R> command) implements StoreCommand<R> {
  public static final int FORMAT_4 = 4;
  static final int FORMAT_6 = 6;

  @Override
  public R apply(StoreTransaction transaction) {
    R result = command.apply(transaction);
    if (format == FORMAT_4) {
      // A client has asked for each of these.
      transaction.removals().ignoreRemovalsSoFar();
    }
    return result;
  }

  @Override
  public WriteContext context() {
    return command.context();
  }

  @Override
  public Stream<BlobValue> blobs() {
    return command.blobs();
  }
}
