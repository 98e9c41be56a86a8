package io.kittenfs.keys;

import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.event.EventType;
import io.kittenfs.model.history.Removal;
import java.time.Duration;
import java.util.Optional;

/**
 * An operation on one key, as an object that can be sent to the key's owner or run together with
 * others. Immutable; bytes must not be changed.
 */
public sealed interface KeyCall {

  /** The key that this call reads or changes. */
  Key key();

  /** Runs this call by itself. A failure is thrown, not returned. */
  KeyOutcome runOn(KeyOperations keys);

  /** Reads what is known of a value, without its bytes. */
  static KeyCall head(Key key) {
    return new Read(key, 0);
  }

  /**
   * Reads the value of a key, like {@link KeyOperations#get}. The outcome includes the bytes only
   * if there are at most {@code maxBytes}.
   */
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

  /** Stores a value that is in memory under a key, like {@link KeyOperations#put}. */
  record Put(
      Key key,
      ChangeOptions change,
      RepresentationFields fields,
      Optional<Duration> ttl,
      DigestClaims digests,
      byte[] value)
      implements KeyCall {

    /** A put that claims no digest. */
    public Put(
        Key key,
        ChangeOptions change,
        RepresentationFields fields,
        Optional<Duration> ttl,
        byte[] value) {
      this(key, change, fields, ttl, DigestClaims.NONE, value);
    }

    /** The call for a put; empty if a call cannot express its options, such as those of a form. */
    public static Optional<Put> of(Key key, PutOptions options, byte[] value) {
      RepresentationFields fields =
          options.wantsMd5()
              ? options.fields().with(RepresentationFields.MD5, "wanted")
              : options.fields();
      Put put = new Put(key, options.change(), fields, options.ttl(), options.digests(), value);
      return options.change().event() == EventType.PUT && put.options().equals(options)
          ? Optional.of(put)
          : Optional.empty();
    }

    /** How the value is stored. */
    public PutOptions options() {
      return PutOptions.of(fields).withChange(change).withTtl(ttl).withDigests(digests);
    }

    @Override
    public KeyOutcome runOn(KeyOperations keys) {
      return KeyOutcome.of(Optional.of(keys.put(key, options(), ReplayableBody.of(value))));
    }
  }

  /**
   * A call that changes a key without sending a value. The layers between a route and the store
   * pass all of these on in one method, {@link KeyOperations#run}.
   */
  sealed interface Change extends KeyCall {
    @Override
    default KeyOutcome runOn(KeyOperations keys) {
      return keys.run(this);
    }

    /** The outcome of this call after a store has changed the value with this metadata. */
    default KeyOutcome outcomeOf(Metadata changed) {
      return KeyOutcome.of(Optional.of(WriteResult.of(changed, false)));
    }
  }

  /** Deletes a key, or removes entries of its history; see {@link KeyOperations#remove}. */
  record Delete(Key key, ChangeOptions change, Removal removal) implements Change {
    /**
     * Deletes a key. With {@code forever} it also removes the key's history, unless the options
     * require the value to be held. See {@link KeyOperations#delete}.
     */
    public Delete(Key key, ChangeOptions change, boolean forever) {
      this(key, change, forever && !change.holds() ? Removal.FOREVER : Removal.OF_PRESENT_VALUE);
    }

    @Override
    public KeyOutcome outcomeOf(Metadata changed) {
      return new KeyOutcome.Removed(changed.versionTag());
    }
  }

  /**
   * Brings back the former value with this id, or the newest former value if the id is empty; see
   * {@link KeyOperations#restore}.
   */
  record Undo(Key key, ChangeOptions change, Optional<VersionId> id) implements Change {
    /** Brings back the newest former value of a key; see {@link KeyOperations#undo}. */
    public Undo(Key key, ChangeOptions change) {
      this(key, change, Optional.empty());
    }
  }

  /**
   * Changes the retention period or the legal hold of a version; see {@link KeyOperations#lock}.
   */
  record Lock(Key key, Optional<VersionId> id, ObjectLock change, boolean bypasses)
      implements Change {
    /** Changes the lock of the present value, without bypassing governance. */
    public Lock(Key key, ObjectLock change) {
      this(key, Optional.empty(), change, false);
    }

    @Override
    public KeyOutcome outcomeOf(Metadata changed) {
      return KeyOutcome.Amended.of(changed);
    }
  }

  /**
   * Replaces the tags of a version, or of the current value if the id is empty; see {@link
   * KeyOperations#tag}.
   */
  record Tag(Key key, Optional<VersionId> id, String tags) implements Change {
    @Override
    public KeyOutcome outcomeOf(Metadata changed) {
      return KeyOutcome.Amended.of(changed);
    }
  }

  /**
   * Sets the time to live of a key, if the key exists. Its value and its ETag do not change.
   *
   * @param ttl the time from now until the key expires, 1 ms to 100 years; empty for never
   */
  record Touch(Key key, ChangeOptions change, Optional<Duration> ttl) implements Change {}
}
