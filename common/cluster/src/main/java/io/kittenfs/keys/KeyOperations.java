package io.kittenfs.keys;

import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.http.request.ByteRange;
import io.kittenfs.http.request.EntityTags;
import io.kittenfs.model.Key;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.VersionTag;
import io.kittenfs.model.history.Removal;
import io.kittenfs.wire.ValuePart;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Reads and changes single keys. A missing key is a result, never an exception. Every failure is a
 * {@link KittenException} with the code and the explanation of the key's owner: after
 * OUTCOME_UNKNOWN and INTERNAL a write may have been stored, after any other code it was not. A
 * condition that does not hold is a {@link PreconditionFailedException}. Safe for use by many
 * threads.
 */
public interface KeyOperations {
  /**
   * Opens the value of a key. The caller closes it.
   *
   * @throws NotModifiedException if the options say that the caller has this value
   */
  Optional<Value> get(Key key, ReadOptions options);

  /** Describes the value of a key. */
  default Optional<ValueInfo> head(Key key) {
    return head(key, ReadOptions.NONE);
  }

  /** Describes the value of a key, checking the conditions as {@link #get} does. */
  default Optional<ValueInfo> head(Key key, ReadOptions options) {
    Optional<Value> found = get(key, options.withoutContent());
    found.ifPresent(Value::close);
    return found.map(Value::info);
  }

  /**
   * Opens a known version, or a part of it, at the key's owner; empty if the key no longer has that
   * value.
   */
  default Optional<Value> getSameVersion(
      Key key, ValueInfo version, Optional<ByteRange.Part> part) {
    ReadOptions same =
        ReadOptions.NONE
            .withSource(ReadSource.Current.FROM_OWNER)
            .matching(new EntityTags(false, List.of(version.etag())));
    try {
      return get(key, part.map(same::withRange).orElse(same));
    } catch (PreconditionFailedException e) {
      return Optional.empty();
    }
  }

  /** Stores a value. Also throws what the body throws, and then stores nothing. */
  WriteResult put(Key key, PutOptions options, ReplayableBody body);

  /**
   * Concatenates stored values, which must be in the key's slot, and stores the result under the
   * key.
   *
   * @param options with a content type
   * @throws KittenException UNAVAILABLE when a part has changed or is gone
   */
  WriteResult join(Key key, PutOptions options, List<ValuePart> parts);

  /** Runs one change. A failure is thrown, not returned. */
  KeyOutcome run(KeyCall.Change call);

  /** Deletes a key, or removes entries of its history. Empty if there was nothing to remove. */
  default Optional<KeyOutcome.Removed> remove(Key key, ChangeOptions options, Removal removal) {
    return run(new KeyCall.Delete(key, options, removal)).as(KeyOutcome.Removed.class);
  }

  /**
   * Deletes a key, and returns whether there was one.
   *
   * @param forever whether the key's history is removed, too
   */
  default boolean delete(Key key, ChangeOptions options, boolean forever) {
    return run(new KeyCall.Delete(key, options, forever)).hasChanged();
  }

  /**
   * Brings back a former value of a key, if it is kept.
   *
   * @param id empty for the value before the key was last deleted or replaced
   */
  default Optional<WriteResult> restore(Key key, ChangeOptions options, Optional<VersionId> id) {
    return run(new KeyCall.Undo(key, options, id)).written();
  }

  /**
   * Brings back the value that a key had before it was last deleted or replaced, if that value is
   * kept. This is {@link #restore} without an id.
   */
  default Optional<WriteResult> undo(Key key, ChangeOptions options) {
    return restore(key, options, Optional.empty());
  }

  /**
   * Replaces the tags of a value, whose ETag stays. Returns its version; empty if there is none.
   *
   * @param id empty for the present value. A delete marker is returned, and gets no tags
   * @param tags the new tags, in the format of {@link io.kittenfs.model.RepresentationFields#TAGS};
   *     empty for none
   */
  default Optional<VersionTag> tag(Key key, Optional<VersionId> id, String tags) {
    return amend(new KeyCall.Tag(key, id, tags));
  }

  /**
   * Changes the period or the legal hold of a version. Returns the version as {@link #tag} does.
   *
   * @param change the parts of the lock to change, in the form that {@link ObjectLock#changedBy}
   *     expects
   * @throws KittenException FORBIDDEN if the change would weaken the lock
   */
  default Optional<VersionTag> lock(
      Key key, Optional<VersionId> id, ObjectLock change, boolean bypassesGovernance) {
    return amend(new KeyCall.Lock(key, id, change, bypassesGovernance));
  }

  private Optional<VersionTag> amend(KeyCall.Change call) {
    return run(call).as(KeyOutcome.Amended.class).map(KeyOutcome.Amended::version);
  }

  /**
   * Runs many calls, which share syncs and requests to other nodes. It is no transaction: each call
   * has its own outcome, as if it had run by itself.
   *
   * @return an outcome for each call, in the same order
   */
  default List<KeyOutcome> runAll(List<? extends KeyCall> calls) {
    return calls.stream().map(call -> KeyOutcome.attempt(() -> call.runOn(this))).toList();
  }

  /**
   * Tries to read a value without blocking, and passes the result to the receiver. It is the
   * non-blocking form of {@link #get}.
   *
   * @return completes with true once the receiver has the result, or with false if the caller must
   *     use {@link #get}. Fails with the exceptions of that method, or of the receiver
   */
  CompletableFuture<Boolean> tryGet(Key key, ReadOptions options, ValueReceiver receiver);

  /**
   * Tries to store a value without blocking. It is the non-blocking form of {@link #put}. Callbacks
   * on the result must not block either.
   *
   * @return completes empty if nothing happened, and the caller must use {@link #put}. Fails with
   *     the exceptions of that method
   */
  CompletableFuture<Optional<WriteReceipt>> tryPut(Key key, PutOptions options, byte[] value);
}
