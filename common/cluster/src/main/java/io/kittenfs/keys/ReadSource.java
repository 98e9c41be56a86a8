package io.kittenfs.keys;

import io.kittenfs.model.VersionId;
import java.time.Duration;
import java.util.Optional;

/** Which value of a key a read returns. */
public sealed interface ReadSource {
  /** The current value, linearizable. */
  ReadSource CURRENT = Current.NEAREST;

  /** The newest value that the key holds for undo. */
  ReadSource HELD = new Held();

  /**
   * The current value, as the owner of the key reports it. The constants say where its bytes come
   * from.
   */
  enum Current implements ReadSource {
    /** From the disk of this machine if it has the bytes, and otherwise from the owner. */
    NEAREST,
    /** From the owner. */
    FROM_OWNER,
    /**
     * Used between nodes: the owner sends a small value, and leaves out the bytes of a large one.
     */
    UNLESS_LARGE
  }

  /**
   * An entry in the history of the key, linearizable. It may be a delete marker, which has no bytes
   * and meets all conditions.
   *
   * @param id empty for the newest version
   * @param withUndo whether it may also be a value that is kept or held
   */
  record Version(Optional<VersionId> id, boolean withUndo) implements ReadSource {
    /** The version with this id among those that S3 shows, which excludes values kept for undo. */
    public static Version of(VersionId id) {
      return new Version(Optional.of(id), false);
    }
  }

  /**
   * Selects the newest value that is held for undo under the key. Use the constant {@link #HELD}.
   */
  record Held() implements ReadSource {}

  /**
   * Selects a stale read: any copy of the group may answer, not only the leader's.
   *
   * @param maxAge the read fails with UNAVAILABLE if every copy may be older
   * @param listener is called before the read returns, also if the key is missing or a condition
   *     fails
   */
  record Stale(Duration maxAge, Listener listener) implements ReadSource {}

  /** Learns which copy has answered a stale read. */
  @FunctionalInterface
  interface Listener {
    /** Gets the index of the worker with the copy, and how old the data may be. */
    void answeredBy(int worker, Duration age);
  }
}
