package io.kittenfs.keys;

import java.time.Duration;

/** Which value of a key a read returns. */
public sealed interface ReadSource {
  /** The current value, linearizable. */
  ReadSource CURRENT = new Current();

  /** The value that the key holds for undo. */
  ReadSource HELD = new Held();

  /** See {@link #CURRENT}. */
  record Current() implements ReadSource {}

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
