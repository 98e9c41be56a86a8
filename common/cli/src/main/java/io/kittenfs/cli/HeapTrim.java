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
  static final String ENABLING_PROPERTY = "kittenfs.trimHeap";

  static final Duration INTERVAL = Duration.ofMillis(500);

  private static final long MIN_GROWTH_BEFORE_TRIM_BYTES = 96 << 20;

  /**
   * The process counts as idle in an interval in which the used heap grows by at most this many
   * bytes.
   */
  private static final long MAX_IDLE_GROWTH_BYTES = 2 << 20;

  private static final int IDLE_POLLS_BEFORE_TRIM = 40;

  private final LongSupplier usedHeapBytes;
  private final Runnable collectGarbage;
  private long liveBytes;
  private long usedBytesAtLastPoll;
  private int quietPolls;
  private int busyPolls = IDLE_POLLS_BEFORE_TRIM;

  HeapTrim(LongSupplier usedHeapBytes, Runnable collectGarbage) {
    this.usedHeapBytes = usedHeapBytes;
    this.collectGarbage = collectGarbage;
  }

  /** Collects garbage when the heap has doubled, and once after each busy period. */
  void poll() {
    long now = usedHeapBytes.getAsLong();
    boolean isBusy = now - usedBytesAtLastPoll > MAX_IDLE_GROWTH_BYTES;
    quietPolls = isBusy ? 0 : quietPolls + 1;
    busyPolls += isBusy ? 1 : 0;
    usedBytesAtLastPoll = now;
    boolean hasEnded = quietPolls == IDLE_POLLS_BEFORE_TRIM && busyPolls > 2;
    if (hasEnded || now > liveBytes + Math.max(liveBytes, MIN_GROWTH_BEFORE_TRIM_BYTES)) {
      collectGarbage.run();
      liveBytes = usedHeapBytes.getAsLong();
      usedBytesAtLastPoll = liveBytes;
      busyPolls = hasEnded ? 0 : busyPolls;
    }
  }
}
