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
import io.kittenfs.store.command.KeyChange;
import io.kittenfs.store.command.LockTimes;
import io.kittenfs.store.command.RememberedRequest;
import io.kittenfs.store.command.StoreCommand;
import io.kittenfs.store.command.WriteContext;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.runtime.Submitter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Submits the commands that change one key. Thread-safe. */
record Commands(
    StoreOptions options,
    StoreView view,
    StoreReader reader,
    Submitter submitter,
    StoreClock clock) {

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
   * The context of a write that may delete or replace a value.
   *
   * @param keptIn as in {@link WriteContext}, but {@link Layer#VALUES} for nowhere
   */
  WriteContext context(String author, Layer keptIn) {
    boolean keeps = keptIn == Layer.HELD || (keptIn == Layer.KEPT && keepsValuesForUndo());
    return context().withAuthor(author).withKeptIn(keeps ? Optional.of(keptIn) : Optional.empty());
  }

  /** A context with only the times by which a command judges locks. */
  WriteContext context() {
    if (view.rulesVersion() == 0) {
      return WriteContext.NONE;
    }
    long passed = clock.millisForReleasing().orElse(0);
    return WriteContext.NONE.withLockTimes(
        Optional.of(
            new LockTimes(
                passed,
                clock.cautious().getAsLong(),
                options.buckets().maxRetention().toMillis(),
                options.keepDeleted().get().map(time -> passed - time.toMillis()).orElse(0L))));
  }

  /**
   * The request to remember, if it has an idempotency key. None is remembered until the master has
   * sent the --keep-deleted time, because the janitor would not remove it.
   */
  Optional<RememberedRequest> remembered(
      Key key, Optional<IdempotencyKey> once, Supplier<byte[]> digest) {
    return once.filter(_ -> options.keepDeleted().get().isPresent())
        .map(it -> new RememberedRequest(it.resultKey(key.hash()), digest.get()));
  }

  /**
   * As above, for a request that changes an existing key.
   *
   * @param content everything that distinguishes the request from another one with the same
   *     idempotency key; see {@link RequestText}
   */
  Optional<RememberedRequest> rememberedChange(
      Key key, Optional<IdempotencyKey> once, List<?> content) {
    return remembered(
        key, once, () -> Hashing.sha256().hashUnencodedChars(RequestText.of(content)).asBytes());
  }

  <R> PreparedWrite<R> prepared(StoreCommand<R> command) {
    return () -> {
      CompletableFuture<R> result = submitter.submitAsync(command);
      return () -> CommandLog.await(submitter.scheduler(), result);
    };
  }

  PreparedWrite<Optional<Metadata>> prepared(Key key, KeyChange command) {
    return expiringIfUnmet(prepared(command), key.hash(), command.nowMillis());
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
}
