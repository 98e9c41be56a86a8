package io.kittenfs.worker.links;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Maps;
import java.util.Collections;
import java.util.Map;
import java.util.Queue;
import java.util.function.Supplier;

/**
 * Notices writes that wait for this worker's disk for seconds. It counts rounds of one second
 * instead of time, so a frozen process does not blame its disk. One thread polls; any may ask.
 */
public final class DiskLatency {
  /** A write may wait for two syncs, and a replicated log gives up after five seconds. */
  private static final int SLOW_ROUNDS = 2;

  private static final int STALLED_ROUNDS = 5;

  /**
   * A slow write is remembered for this many rounds, so that leaders do not change back and forth
   * between two slow writes.
   */
  private static final int REMEMBERED_ROUNDS = 30;

  private final Supplier<Map<Integer, Long>> pendingWrites;

  /** For how many rounds each pending write has waited. */
  private Map<Map.Entry<Integer, Long>, Integer> waits = Map.of();

  /** The longest wait in each of the last rounds. */
  private final Queue<Integer> recent = EvictingQueue.create(REMEMBERED_ROUNDS);

  private volatile int longestWait;

  /**
   * @param pendingWrites by group, a number that identifies its oldest write that waits
   */
  public DiskLatency(Supplier<Map<Integer, Long>> pendingWrites) {
    this.pendingWrites = pendingWrites;
  }

  /** Begins the next round. */
  void poll() {
    waits = Maps.toMap(pendingWrites.get().entrySet(), write -> waits.getOrDefault(write, -1) + 1);
    recent.add(waits.values().stream().reduce(0, Math::max));
    longestWait = Collections.max(recent);
  }

  /** Whether another member should lead this worker's groups. */
  boolean isSlow() {
    return longestWait >= SLOW_ROUNDS;
  }

  /** Whether a write has recently waited so long that its client may have got a timeout. */
  public boolean hasStalled() {
    return longestWait >= STALLED_ROUNDS;
  }
}
