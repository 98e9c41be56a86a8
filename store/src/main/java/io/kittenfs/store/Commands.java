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
import io.kittenfs.model.RequestText;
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
   * @param content everything that distinguishes the request from another one with the same
   *     idempotency key; see {@link RequestText}
   */
  record Change(Key key, long now, Optional<IdempotencyKey> once, List<?> content) {}

  int slotOf(Key key) {
    return key.hash().slot(options.slots());
  }

  /**
   * Whether the values of a key are held when a safe_write token deletes or replaces them. The
   * state of a mirror is not held, because the mirror can always rebuild it.
   *
   * @throws KittenException FORBIDDEN for a key of an upload
   */
  static boolean isHeldBySafeWrite(Key key) {
    if (InternalKeys.isUploadOrWebhookKey(key)) {
      throw new KittenException(
          ErrorCode.FORBIDDEN,
          "The right safe_write changes no keys of S3 uploads, below .s3/. Nothing was changed.");
    }
    return !InternalKeys.isMirrorState(key);
  }

  /** Whether displaced values are kept for undo. */
  boolean keepsValuesForUndo() {
    return options.keepDeleted().get().filter(time -> !time.isZero()).isPresent();
  }

  /**
   * Wraps a command with the layer that receives the value that it displaces, and with the times
   * for locks.
   *
   * @param displacedValueLayer as in {@link RetiringCommand}
   */
  <R> StoreCommand<R> withRetention(
      Layer displacedValueLayer, String author, StoreCommand<R> command) {
    return withLockTimes(
        new RetiringCommand<>(
            displacedValueLayer == Layer.KEPT && !keepsValuesForUndo()
                ? Layer.VALUES
                : displacedValueLayer,
            author,
            command));
  }

  /**
   * Wraps a command with the times by which it judges locks. A store that never had bucket rules
   * has no locks, and needs no times.
   */
  <R> StoreCommand<R> withLockTimes(StoreCommand<R> command) {
    if (view.rulesVersion() == 0) {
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
      CompletableFuture<R> result = submitter.submitAsync(command);
      return () -> CommandLog.await(submitter.scheduler(), result);
    };
  }

  PreparedWrite<Optional<Metadata>> prepared(
      Change change, StoreCommand<Optional<Metadata>> command) {
    return expiringIfUnmet(
        prepared(withIdempotency(change, command)), change.key().hash(), change.now());
  }

  /**
   * Adds a step to a write: if its condition fails and the key's value has expired, the value is
   * removed, so that all readers see it as expired.
   */
  <R> PreparedWrite<R> expiringIfUnmet(PreparedWrite<R> write, KeyHash hash, long now) {
    return write.then(result -> {
      try {
        return result.get();
      } catch (PreconditionFailedException e) {
        reader.expire(hash, now);
        throw e;
      }
    });
  }

  private StoreCommand<Optional<Metadata>> withIdempotency(
      Change change, StoreCommand<Optional<Metadata>> command) {
    if (change.once().isEmpty() || options.keepDeleted().get().isEmpty()) {
      return command;
    }
    return new IdempotentChange(
        slotOf(change.key()),
        change.once().get().resultKey(change.key().hash()),
        Hashing.sha256().hashUnencodedChars(RequestText.of(change.content())).asBytes(),
        change.now(),
        command);
  }
}
