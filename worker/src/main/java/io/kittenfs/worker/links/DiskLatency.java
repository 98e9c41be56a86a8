package io.kittenfs.worker.links;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Maps;
import java.util.Collections;
import java.util.Map;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Detects writes that wait for this worker's disk for seconds. It counts polls, one per second,
 * instead of elapsed time, so that a pause of the whole process is not mistaken for a slow disk.
 * One thread polls; any thread may query.
 */
public final class DiskLatency {
  /**
   * The number of one-second rounds that a write must wait for the disk to count as slow. It is low
   * because a write may need two syncs, and a replicated log gives up on it after five seconds.
   */
  private static final int SLOW_ROUNDS = 2;

  private static final int STALLED_ROUNDS = 5;

  /**
   * A slow write is remembered for this many rounds, so that leaders do not change back and forth
   * between two slow writes.
   */
  private static final int REMEMBERED_ROUNDS = 30;

  private final Supplier<Map<Integer, Long>> oldestPendingWriteByGroup;
  private final BooleanSupplier isFrozen;

  /** For how many rounds each pending write has waited. */
  private Map<Map.Entry<Integer, Long>, Integer> roundsWaitedByWrite = Map.of();

  /** The longest wait in each of the last rounds. */
  private final Queue<Integer> longestWaitOfRecentRounds = EvictingQueue.create(REMEMBERED_ROUNDS);

  private volatile int longestWaitRounds;
  private volatile int presentWaitRounds;

  /**
   * @param oldestPendingWriteByGroup by group, a number that identifies its oldest write that waits
   * @param isFrozen whether the disk hangs. Large values then wait or are refused before they reach
   *     a group's log, so no write of a group may be waiting.
   */
  public DiskLatency(
      Supplier<Map<Integer, Long>> oldestPendingWriteByGroup, BooleanSupplier isFrozen) {
    this.oldestPendingWriteByGroup = oldestPendingWriteByGroup;
    this.isFrozen = isFrozen;
  }

  /** Begins the next round. */
  void poll() {
    roundsWaitedByWrite =
        Maps.toMap(
            oldestPendingWriteByGroup.get().entrySet(),
            write -> roundsWaitedByWrite.getOrDefault(write, -1) + 1);
    presentWaitRounds = roundsWaitedByWrite.values().stream().reduce(0, Math::max);
    longestWaitOfRecentRounds.add(presentWaitRounds);
    longestWaitRounds = Collections.max(longestWaitOfRecentRounds);
  }

  /** Whether another member should lead this worker's groups. */
  boolean isSlow() {
    return longestWaitRounds >= SLOW_ROUNDS || isFrozen();
  }

  /** Whether the disk is slow at this moment, and not only was so recently. */
  boolean isStuck() {
    return presentWaitRounds >= SLOW_ROUNDS || isFrozen();
  }

  /** Whether a check of the disk has been waiting for several seconds. */
  boolean isFrozen() {
    return isFrozen.getAsBoolean();
  }

  /** Whether a write has recently waited so long that its client may have got a timeout. */
  public boolean hasStalled() {
    return longestWaitRounds >= STALLED_ROUNDS;
  }
}
