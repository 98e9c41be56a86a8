package io.kittenfs.cli;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Keeps the heap near the size of what is live. By itself, Java lets it grow with garbage up to its
 * limit, and shrinks it only after a full collection. Used by one thread.
 */
final class HeapTrim {
  /**
   * The property that turns trimming on. {@code java.options} sets it; with other options, the heap
   * is left to Java.
   */
  static final String PROPERTY = "kittenfs.trimHeap";

  static final Duration INTERVAL = Duration.ofMillis(500);

  private static final long SLACK_BYTES = 96 << 20;

  /**
   * The process counts as idle in an interval in which the used heap grows by at most this many
   * bytes.
   */
  private static final long QUIET_BYTES = 2 << 20;

  private static final int QUIET_POLLS = 40;

  private final LongSupplier used;
  private final Runnable collect;
  private long liveBytes;
  private long usedBytesAtLastPoll;
  private int quietPolls;
  private int busyPolls = QUIET_POLLS;

  HeapTrim(LongSupplier used, Runnable collect) {
    this.used = used;
    this.collect = collect;
  }

  /** Collects garbage when the heap has doubled, and once after each busy period. */
  void poll() {
    long now = used.getAsLong();
    boolean isBusy = now - usedBytesAtLastPoll > QUIET_BYTES;
    quietPolls = isBusy ? 0 : quietPolls + 1;
    busyPolls += isBusy ? 1 : 0;
    usedBytesAtLastPoll = now;
    boolean hasEnded = quietPolls == QUIET_POLLS && busyPolls > 2;
    if (hasEnded || now > liveBytes + Math.max(liveBytes, SLACK_BYTES)) {
      collect.run();
      liveBytes = used.getAsLong();
      usedBytesAtLastPoll = liveBytes;
      busyPolls = hasEnded ? 0 : busyPolls;
    }
  }
}
