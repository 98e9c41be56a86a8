package io.kittenfs.keys;

import java.time.Duration;

/** Which value of a key a read returns. */
public sealed interface ReadSource {
  /** The current value, linearizable. */
  ReadSource CURRENT = Current.NEAREST;

  /** The value that the key holds for undo. */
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
