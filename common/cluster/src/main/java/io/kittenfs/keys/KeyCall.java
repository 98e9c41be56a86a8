package io.kittenfs.keys;

import io.kittenfs.model.Key;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.Removal;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import java.time.Duration;
import java.util.Optional;

/**
 * An operation on one key as a value, so that {@link KeyOperations#runAll} can run many together.
 * Immutable; bytes must not be changed.
 */
public sealed interface KeyCall {

  /** The key that it reads or changes. */
  Key key();

  /** Runs it by itself, and throws as the same method of these keys does. */
  KeyOutcome runOn(KeyOperations keys);

  /** Reads what is known of a value, without its bytes. */
  static KeyCall head(Key key) {
    return new Read(key, 0);
  }

  /** As {@link KeyOperations#get}. The outcome has the bytes only if there are at most so many. */
  record Read(Key key, int maxBytes) implements KeyCall {

    @Override
    public KeyOutcome runOn(KeyOperations keys) {
      return outcomeOf(
          keys.get(key, maxBytes == 0 ? ReadOptions.NONE.withoutContent() : ReadOptions.NONE));
    }

    /** Reads and closes the value that was found. */
    public KeyOutcome outcomeOf(Optional<Value> found) {
      if (found.isEmpty()) {
        return new KeyOutcome.Missing();
      }
      try (Value value = found.get()) {
        return new KeyOutcome.Found(
            value.info(),
            value.length() <= maxBytes ? Optional.of(value.read(maxBytes + 1)) : Optional.empty());
      }
    }
  }

  /** As {@link KeyOperations#put}. */
  record Put(
      Key key,
      ChangeOptions change,
      RepresentationFields fields,
      Optional<Duration> ttl,
      byte[] value)
      implements KeyCall {

    /** How the value is stored. */
    public PutOptions options() {
      return PutOptions.of(fields).with(change).withTtl(ttl);
    }

    @Override
    public KeyOutcome runOn(KeyOperations keys) {
      return KeyOutcome.of(Optional.of(keys.put(key, options(), ReplayableBody.of(value))));
    }
  }

  /** As {@link KeyOperations#remove}. */
  record Delete(Key key, ChangeOptions change, Removal removal) implements KeyCall {
    /** As {@link KeyOperations#delete}. */
    public Delete(Key key, ChangeOptions change, boolean forever) {
      this(key, change, forever && !change.holds() ? Removal.FOREVER : Removal.PRESENT);
    }

    @Override
    public KeyOutcome runOn(KeyOperations keys) {
      return KeyOutcome.ofRemoval(keys.remove(key, change, removal));
    }
  }

  /** As {@link KeyOperations#restore}. */
  record Undo(Key key, ChangeOptions change, Optional<VersionId> id) implements KeyCall {
    /** As {@link KeyOperations#undo}. */
    public Undo(Key key, ChangeOptions change) {
      this(key, change, Optional.empty());
    }

    @Override
    public KeyOutcome runOn(KeyOperations keys) {
      return KeyOutcome.of(keys.restore(key, change, id));
    }
  }

  /** As {@link KeyOperations#lock}, for the present value. */
  record Lock(Key key, Optional<VersionId> id, ObjectLock change, boolean bypasses)
      implements KeyCall {
    /** For the present value. */
    public Lock(Key key, ObjectLock change) {
      this(key, Optional.empty(), change, false);
    }

    @Override
    public KeyOutcome runOn(KeyOperations keys) {
      return KeyOutcome.ofVersion(keys.lock(key, id, change, bypasses));
    }
  }

  /** As {@link KeyOperations#tag}. */
  record Tag(Key key, Optional<VersionId> id, String tags) implements KeyCall {
    @Override
    public KeyOutcome runOn(KeyOperations keys) {
      return KeyOutcome.ofVersion(keys.tag(key, id, tags));
    }
  }

  /** As {@link KeyOperations#touch}. */
  record Touch(Key key, ChangeOptions change, Optional<Duration> ttl) implements KeyCall {
    @Override
    public KeyOutcome runOn(KeyOperations keys) {
      return KeyOutcome.of(keys.touch(key, change, ttl));
    }
  }
}
