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

  /** The value that the owner of the key names. The constants say where its bytes come from. */
  enum Current implements ReadSource {
    /** From the disk of this machine, if they are there. */
    NEAREST,
    /** From the owner. */
    FROM_OWNER,
    /** Between nodes: from the owner if the value is small, and else not at all. */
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
    /** One of the versions that S3 knows. */
    public static Version of(VersionId id) {
      return new Version(Optional.of(id), false);
    }
  }

  /** See {@link #HELD}. */
  record Held() implements ReadSource {}

  /**
   * The value that any copy has, whether or not it leads.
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
