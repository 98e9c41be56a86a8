package io.kittenfs.client;

import java.time.Duration;

/** Writes times as the API reads them. */
final class Durations {
  /** The API reads nine digits. */
  private static final long MAX_MILLIS = 999_999_999;

  private Durations() {}

  static String text(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("A time must not be negative: " + time);
    }
    return time.toMillis() <= MAX_MILLIS ? time.toMillis() + "ms" : time.toSeconds() + "s";
  }
}
