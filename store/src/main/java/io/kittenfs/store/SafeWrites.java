package io.kittenfs.store;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.command.HoldingCommand;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.runtime.Submitter;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides which changes the right safe_write may make in format 4, where a key has one former
 * value: none after which undo lacks a value that it had, and none that lets such a value end
 * later.
 *
 * <p>The leader decides, and not {@link HoldingCommand}, whose effect must be the same in all
 * releases. The command gets the condition that the key is still as the leader saw it. A key that
 * exists gets another former value only together with another version. Thread-safe.
 */
final class SafeWrites {
  private static final int MAX_ATTEMPTS = 16;
  private static final Precondition NEVER = new Precondition.Matches(List.of());

  private final int slots;
  private final StoreView view;
  private final StoreReader reader;
  private final Submitter submitter;

  SafeWrites(int slots, StoreView view, StoreReader reader, Submitter submitter) {
    this.slots = slots;
    this.view = view;
    this.reader = reader;
    this.submitter = submitter;
  }

  /** Whether the values of a key are held. A mirror can always make its state anew. */
  static boolean protects(Key key) {
    return !InternalKeys.isMirrorState(key);
  }

  /**
   * Prepares a change, which fails with CONFLICT unless it is safe.
   *
   * @param expires whether it stores a value that expires
   * @param records for the first attempt
   * @param change prepares a {@link HoldingCommand} with the condition that it gets
   * @throws KittenException FORBIDDEN for a key of an upload
   */
  <R> PreparedWrite<R> prepare(
      Key key,
      Precondition condition,
      boolean expires,
      StoreReader.Records records,
      Function<Precondition, PreparedWrite<R>> change) {
    refuseUploads(key);
    return attempt(new Request<>(key.hash(), condition, expires, change), records, 1);
  }

  /** Refuses a key of an upload with FORBIDDEN. */
  static void refuseUploads(Key key) {
    if (InternalKeys.isOfUpload(key)) {
      throw new KittenException(
          ErrorCode.FORBIDDEN,
          "The right safe_write changes no keys of S3 uploads, below .s3/. Nothing was changed.");
    }
  }

  private record Request<R>(
      KeyHash hash,
      Precondition condition,
      boolean expires,
      Function<Precondition, PreparedWrite<R>> change) {}

  private <R> PreparedWrite<R> attempt(
      Request<R> request, StoreReader.Records records, int number) {
    if (number > MAX_ATTEMPTS) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE, "Others keep changing this key. Nothing was changed; try again.");
    }
    Optional<Metadata> present = records.of(request.hash()).map(StoredRecord::metadata);
    Optional<KittenException> refusal = refusal(present, former(request.hash()), request.expires());
    boolean isAllowed = refusal.isEmpty() && request.condition().holds(present);
    // Even if it is refused: a repeated request gets its first result.
    return request
        .change()
        .apply(isAllowed ? unchanged(present) : NEVER)
        .then(
            result -> {
              try {
                return result.get();
              } catch (PreconditionFailedException e) {
                request.condition().require(present);
                if (refusal.isPresent()) {
                  throw refusal.get();
                }
                return attempt(request, reader::record, number + 1).run();
              }
            });
  }

  static Precondition unchanged(Optional<Metadata> present) {
    return present.map(it -> Precondition.matching(it.etag())).orElseGet(Precondition.Absent::new);
  }

  /** The value that undo would bring back. */
  private Optional<Metadata> former(KeyHash hash) {
    int slot = hash.slot(slots);
    int generation = view.writable(slot).generation();
    long now = submitter.nowMillis();
    return view.record(Layer.KEPT, slot, generation, hash)
        .or(() -> view.held(slot, generation, hash))
        .filter(record -> !view.time(now).isOver(record))
        .map(StoredRecord::metadata);
  }

  private static Optional<KittenException> refusal(
      Optional<Metadata> present, Optional<Metadata> former, boolean expires) {
    if (expires && (present.isPresent() || former.isPresent())) {
      return Optional.of(HoldingCommand.wouldExpire());
    }
    if (present.isPresent()
        && former.isPresent()
        && !HoldingCommand.isSame(present.get(), former.get())) {
      return conflict(
          "This key was deleted or replaced at "
              + former.get().written()
              + ", and undo still has that value. The right safe_write can change it again when"
              + " --keep-deleted has passed; use a new key.");
    }
    return Optional.empty();
  }

  private static Optional<KittenException> conflict(String detail) {
    return Optional.of(new KittenException(ErrorCode.CONFLICT, detail + " Nothing was changed."));
  }
}
