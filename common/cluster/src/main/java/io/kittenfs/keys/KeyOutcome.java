package io.kittenfs.keys;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.VersionTag;
import java.util.Optional;
import java.util.function.Supplier;

/** The outcome of a {@link KeyCall}. Immutable; bytes must not be changed. */
public sealed interface KeyOutcome {

  /** There was nothing to read, delete or bring back. */
  record Missing() implements KeyOutcome {}

  /**
   * A value was deleted.
   *
   * @param version the delete marker that was added, or else the version that was removed; empty if
   *     the value had no version id
   */
  record Removed(Optional<VersionTag> version) implements KeyOutcome {}

  /**
   * A value was stored, or brought back.
   *
   * @param isNew whether a put has created the key
   */
  record Written(boolean isNew, String etag, Optional<WriteResult> ifAlone) implements KeyOutcome {}

  /** The tags or the lock of this version were changed, unless it is a delete marker. */
  record Amended(VersionTag version) implements KeyOutcome {
    static Amended of(Metadata changed) {
      return new Amended(new VersionTag(changed.versionId(), changed.isMarker()));
    }
  }

  /**
   * A value was read.
   *
   * @param bytes empty if the value is larger than the call's limit
   */
  record Found(ValueInfo info, Optional<byte[]> bytes) implements KeyOutcome {}

  /** The call has failed, with the exception that it would have thrown if run alone. */
  record Failed(KittenException failure) implements KeyOutcome {}

  /** The outcome of a put or an undo. */
  static KeyOutcome of(Optional<WriteResult> result) {
    return result
        .<KeyOutcome>map(it -> new Written(it.isNew(), it.etag(), result))
        .orElseGet(Missing::new);
  }

  /** Runs a call, and turns its failure into an outcome. */
  static KeyOutcome attempt(Supplier<KeyOutcome> call) {
    try {
      return call.get();
    } catch (KittenException e) {
      return new Failed(e);
    }
  }

  /** This outcome, unless it is a failure, which is thrown. */
  @CanIgnoreReturnValue
  default KeyOutcome orThrow() {
    if (this instanceof Failed failed) {
      throw failed.failure();
    }
    return this;
  }

  /**
   * Whether the call was refused without changing anything, for a reason that may be gone at the
   * next attempt.
   */
  default boolean isTemporaryRefusal() {
    return this instanceof Failed failed
        && switch (failed.failure().code()) {
          case NOT_OWNER, NOT_LEADER, SLOT_FROZEN, UNAVAILABLE -> true;
          default -> false;
        };
  }

  /** This outcome, with a failed precondition turned into {@link Missing}. */
  default KeyOutcome ignoringFailedPrecondition() {
    return this instanceof Failed failed && failed.failure() instanceof PreconditionFailedException
        ? new Missing()
        : this;
  }

  /** Whether a write has changed its key. A failure is thrown. */
  default boolean hasChanged() {
    return !(orThrow() instanceof Missing)
        && !(this instanceof Amended amended && amended.version().isMarker());
  }

  /**
   * This outcome cast to the type that its call returns; empty if it is {@link Missing}. A failure
   * is thrown.
   */
  default <T extends KeyOutcome> Optional<T> as(Class<T> kind) {
    return orThrow() instanceof Missing ? Optional.empty() : Optional.of(kind.cast(this));
  }

  /**
   * The result of a write that ran alone; empty if the outcome is {@link Missing}. A failure is
   * thrown.
   */
  default Optional<WriteResult> written() {
    return as(Written.class).map(it -> it.ifAlone().orElseThrow());
  }

  /** What is known of the value that a read has found. A failure is thrown. */
  default Optional<ValueInfo> foundInfo() {
    return found().map(Found::info);
  }

  /** What a read has found. A failure is thrown. */
  default Optional<Found> found() {
    return orThrow() instanceof Found found ? Optional.of(found) : Optional.empty();
  }
}
