package io.kittenfs.store.command;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.Metadata;
import io.kittenfs.store.record.BlobValue;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * As {@link KeepingCommand}, but in {@link Layer#HELD}, and refused with CONFLICT if any value that
 * is held would be lost. The leader refuses more before it submits one, in {@code SafeWrites}.
 */
public record HoldingCommand<R>(StoreCommand<R> change) implements StoreCommand<R> {
  @Override
  public R apply(StoreTransaction transaction) {
    return change.apply(transaction.with(Retention.ofFormat4(Layer.HELD)));
  }

  @Override
  public Stream<BlobValue> blobs() {
    return change.blobs();
  }

  /** The command itself, whether it keeps, holds or drops a value. */
  static StoreCommand<?> unwrap(StoreCommand<?> command) {
    if (command instanceof TimedCommand<?> timed) {
      return unwrap(timed.change());
    }
    if (command instanceof RetiringCommand<?> retiring) {
      return retiring.change();
    }
    if (command instanceof HoldingCommand<?> holding) {
      return holding.change;
    }
    return command instanceof KeepingCommand<?> keeping ? keeping.change() : command;
  }

  /** A key holds one value, and nobody knows which of two different ones will be needed. */
  static void requireRoom(Optional<StoredRecord> held, Metadata present) {
    if (held.isPresent() && !isSame(held.get().metadata(), present)) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "This key was deleted or replaced at "
              + held.get().metadata().written()
              + ", and that value is still held. The right safe_write can change it again when"
              + " --keep-deleted has passed; use a new key. Nothing was changed.");
    }
  }

  /** Whether one value can stand for the other. */
  public static boolean isSame(Metadata one, Metadata other) {
    return one.digest().equals(other.digest())
        && one.fields().equals(other.fields())
        && one.expires().equals(other.expires());
  }

  /** The same bytes with a time to live would hide a loss until undo has nothing left. */
  public static Refusal wouldExpire() {
    return new Refusal(
        ErrorCode.CONFLICT,
        "The right safe_write sets no time to live on a key that exists, or that undo can bring back. Use a new key. Nothing was changed.");
  }
}
