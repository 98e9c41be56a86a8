package io.kittenfs.client;

import java.time.Duration;

/** Writes times as the API reads them. */
final class Durations {
  /** The API reads nine digits. */
  private static final long MAX_MILLIS = 999_999_999;

  /** Shorter than the silence that proxies allow by default. */
  static final Duration MAX_POLL = Duration.ofSeconds(20);

  private Durations() {}

  /** How much of a wait one request takes. */
  static Duration ofOnePoll(Duration wait) {
    return wait.compareTo(MAX_POLL) < 0 ? wait : MAX_POLL;
  }

  static String text(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("A time must not be negative: " + time);
    }
    return time.toMillis() <= MAX_MILLIS ? time.toMillis() + "ms" : time.toSeconds() + "s";
  }
}
