package io.kittenfs.store;

import com.google.common.hash.Hashing;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.log.CommandLog;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.store.command.IdempotentChange;
import io.kittenfs.store.command.LockTimes;
import io.kittenfs.store.command.RetiringCommand;
import io.kittenfs.store.command.StoreCommand;
import io.kittenfs.store.command.TimedCommand;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.runtime.Submitter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Wraps and submits the commands that change one key. Thread-safe. */
record Commands(
    StoreOptions options,
    StoreView view,
    StoreReader reader,
    Submitter submitter,
    StoreClock clock) {

  /**
   * A request that changes an existing key.
   *
   * @param content everything that distinguishes it from another request with the same key. Its
   *     text must be the same in all releases
   */
  record Change(Key key, long now, Optional<IdempotencyKey> once, List<?> content) {}

  int slotOf(Key key) {
    return key.hash().slot(options.slots());
  }

  /**
   * Whether the right safe_write holds the values of a key. A mirror can always make its state
   * anew.
   *
   * @throws KittenException FORBIDDEN for a key of an upload
   */
  static boolean isHeldBySafeWrite(Key key) {
    if (InternalKeys.isOfUpload(key)) {
      throw new KittenException(
          ErrorCode.FORBIDDEN,
          "The right safe_write changes no keys of S3 uploads, below .s3/. Nothing was changed.");
    }
    return !InternalKeys.isMirrorState(key);
  }

  /** Whether displaced values are kept for undo. */
  boolean keep() {
    return options.keepDeleted().get().filter(time -> !time.isZero()).isPresent();
  }

  /**
   * Says what becomes of the value that a command displaces.
   *
   * @param keptIn as in {@link RetiringCommand}
   */
  <R> StoreCommand<R> retiring(Layer keptIn, String author, StoreCommand<R> command) {
    return timed(
        new RetiringCommand<>(
            keptIn == Layer.KEPT && !keep() ? Layer.VALUES : keptIn, author, command));
  }

  /** Gives a command the times by which it judges locks, if the store can have any. */
  <R> StoreCommand<R> timed(StoreCommand<R> command) {
    if (view.writeVersion() == 0) {
      return command;
    }
    long passed = clock.millisForReleasing().orElse(0);
    return new TimedCommand<>(
        new LockTimes(
            passed,
            clock.cautious().getAsLong(),
            options.buckets().maxRetention().toMillis(),
            options.keepDeleted().get().map(time -> passed - time.toMillis()).orElse(0L)),
        command);
  }

  <R> PreparedWrite<R> prepared(StoreCommand<R> command) {
    return () -> {
      CompletableFuture<R> result = submitter.begin(command);
      return () -> CommandLog.await(submitter.scheduler(), result);
    };
  }

  PreparedWrite<Optional<Metadata>> prepared(
      Change change, StoreCommand<Optional<Metadata>> command) {
    return expiringIfUnmet(
        prepared(remembered(change, command)), change.key().hash(), change.now());
  }

  /** Removes the value of the key if the condition failed because it has expired. */
  <R> PreparedWrite<R> expiringIfUnmet(PreparedWrite<R> write, KeyHash hash, long now) {
    return write.then(
        result -> {
          try {
            return result.get();
          } catch (PreconditionFailedException e) {
            reader.expire(hash, now);
            throw e;
          }
        });
  }

  private StoreCommand<Optional<Metadata>> remembered(
      Change change, StoreCommand<Optional<Metadata>> command) {
    if (change.once().isEmpty() || options.keepDeleted().get().isEmpty()) {
      return command;
    }
    return new IdempotentChange(
        slotOf(change.key()),
        change.once().get().id(change.key().hash()),
        Hashing.sha256().hashUnencodedChars(change.content().toString()).asBytes(),
        change.now(),
        command);
  }
}
