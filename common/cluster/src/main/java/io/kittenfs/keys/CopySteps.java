package io.kittenfs.keys;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import java.util.Optional;

/** The steps of copying a key that all protocols share. */
public final class CopySteps {
  /** A condition that never holds, because no value has the ETag "0". */
  private static final Precondition IMPOSSIBLE_CONDITION = Precondition.matching("\"0\"");

  private CopySteps() {}

  /**
   * Describes the source of a copy.
   *
   * @throws KittenException NOT_FOUND or PRECONDITION_FAILED, with a message that names the source
   */
  public static ValueInfo source(KeyOperations keys, Key key, ReadOptions conditions) {
    try (Value value = openSource(keys, key, conditions.withoutContent())) {
      return value.info();
    }
  }

  /**
   * Opens the source of a copy. Failures are reworded to name the source, so that they are not
   * mistaken for failures of the target.
   */
  static Value openSource(KeyOperations keys, Key key, ReadOptions options) {
    Optional<Value> found;
    try {
      found = keys.get(key, options);
    } catch (PreconditionFailedException e) {
      throw new KittenException(
          ErrorCode.PRECONDITION_FAILED,
          "The key " + key + " has another value now. Nothing was stored.",
          e);
    } catch (NotModifiedException e) {
      throw new KittenException(
          ErrorCode.PRECONDITION_FAILED,
          "The key " + key + " has not changed. Nothing was stored.",
          e);
    } catch (KittenException e) {
      throw e.code() == ErrorCode.INTERNAL || e.code() == ErrorCode.BAD_GATEWAY
          ? unreadable(keys, key, e)
          : e;
    }
    if (found.filter(value -> value.info().isMarker()).isPresent()) {
      found.get().close();
      throw KittenException.invalid(
          "This version of the key " + key + " is a delete marker. Nothing was stored.");
    }
    return found.orElseThrow(() ->
        new KittenException(
            ErrorCode.NOT_FOUND,
            "There is no value under the key " + key + " to copy. Nothing was stored."));
  }

  static KittenException unreadable(KeyOperations keys, Key key, Exception cause) {
    boolean isDamaged =
        KeyOutcome.attempt(() -> KeyCall.head(key).runOn(keys)) instanceof KeyOutcome.Found found
            && found.info().isDamaged();
    return new KittenException(
        ErrorCode.BAD_GATEWAY,
        isDamaged
            ? "The object "
                + key
                + " is damaged on the disk. Nothing was stored. Store it again, or restore it from a backup."
            : "Reading the key " + key + " failed during the copy. Nothing was stored; try again.",
        cause);
  }

  /**
   * Returns the result of an earlier attempt at a copy whose source has changed since. Stores
   * nothing: it repeats the write with the same idempotency key, under a condition that never
   * holds.
   *
   * @param failure the failure of this attempt, which is thrown unless an earlier attempt succeeded
   */
  public static WriteResult earlierResult(
      KeyOperations keys, Key target, ChangeOptions change, KittenException failure) {
    boolean hasChanged =
        failure.code() == ErrorCode.NOT_FOUND || failure.code() == ErrorCode.PRECONDITION_FAILED;
    if (!hasChanged || change.idempotencyKey().isEmpty()) {
      throw failure;
    }
    try {
      return keys.put(
          target,
          PutOptions.of(RepresentationFields.NONE).withChange(change.when(IMPOSSIBLE_CONDITION)),
          ReplayableBody.of(new byte[0]));
    } catch (PreconditionFailedException e) {
      throw failure;
    }
  }
}
