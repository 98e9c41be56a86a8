package io.kittenfs.client;

import java.time.Duration;

/** Writes times as the API reads them. */
final class Durations {
  /** The most milliseconds that can be sent, because the API accepts at most nine digits. */
  private static final long MAX_MILLIS = 999_999_999;

  /**
   * The longest time for which one request asks a node to wait. It is shorter than the default idle
   * timeout of proxies.
   */
  static final Duration MAX_POLL = Duration.ofSeconds(20);

  private Durations() {}

  /**
   * Returns the time for which one request may wait: the given time, but at most {@code MAX_POLL}.
   */
  static Duration limitToOnePoll(Duration wait) {
    return wait.compareTo(MAX_POLL) < 0 ? wait : MAX_POLL;
  }

  static String text(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("A time must not be negative: " + time);
    }
    return time.toMillis() <= MAX_MILLIS ? time.toMillis() + "ms" : time.toSeconds() + "s";
  }
}
