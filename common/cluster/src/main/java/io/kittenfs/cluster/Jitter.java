package io.kittenfs.cluster;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;

/**
 * Randomises pauses and orders, so that requests that failed together are not tried again together.
 * Safe for use by many threads if its source of randomness is.
 */
public final class Jitter {
  private final RandomGenerator random;

  /**
   * @param random such as {@link Random}, which many threads may use
   */
  public Jitter(RandomGenerator random) {
    this.random = random;
  }

  /** Puts a list into a random order. */
  void shuffle(List<?> list) {
    Collections.shuffle(list, new Random(random.nextLong()));
  }

  /** A random pause between three quarters and five quarters of the given mean. */
  public Duration spread(Duration pause) {
    long nanos = pause.toNanos();
    long quarter = nanos / 4;
    return Duration.ofNanos(nanos - quarter + random.nextLong(2 * quarter + 1));
  }
}
