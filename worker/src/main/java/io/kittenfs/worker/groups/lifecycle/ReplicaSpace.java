package io.kittenfs.worker.groups.lifecycle;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Whether the disk has space for copies of replicated groups: too little when less than half of
 * {@code --min-free} is free, and enough again from three quarters on; the gap keeps copies from
 * closing and opening all the time. Enough before the first check. One thread checks; many may ask.
 */
public final class ReplicaSpace {
  private static final long MEBIBYTE = 1 << 20;

  private final LongSupplier usableBytes;
  private final LongSupplier deadBytes;
  private final long size;
  private final long minFree;
  private final Supplier<Optional<String>> fault;
  private volatile boolean isEnough = true;

  /** Free bytes at the last check. */
  private volatile long free;

  /**
   * @param usableBytes returns the free bytes on the disk, called at each check
   * @param deadBytes returns the bytes that open stores are about to free
   * @param size the size of the disk, in bytes
   * @param minFree free bytes below which writes are refused; 0 for never
   * @param fault returns why the disk takes no copies, however much is free
   */
  public ReplicaSpace(
      LongSupplier usableBytes,
      LongSupplier deadBytes,
      long size,
      long minFree,
      Supplier<Optional<String>> fault) {
    this.fault = fault;
    this.size = size;
    this.usableBytes = usableBytes;
    this.deadBytes = deadBytes;
    this.minFree = minFree;
  }

  /**
   * Checks the disk; returns whether {@link #isEnough} has changed.
   *
   * @param makeSpace deletes what is not needed, called only when the disk is nearly full; returns
   *     whether there was anything
   */
  boolean poll(BooleanSupplier makeSpace) {
    boolean wasEnough = isEnough;
    free = usableBytes.getAsLong();
    if ((free / 2 < minFree || free < size / 20) && makeSpace.getAsBoolean()) {
      free = usableBytes.getAsLong();
    }
    // A closed copy cannot compact its database. So the copies stay open with less free space
    // while they have dead rows, which a compaction will free.
    long closesBelow = Math.max(minFree / 4, minFree / 2 - deadBytes.getAsLong());
    isEnough = fault.get().isEmpty() && free >= (wasEnough ? closesBelow : reopenThresholdBytes());
    return isEnough != wasEnough;
  }

  private long reopenThresholdBytes() {
    return minFree - minFree / 4;
  }

  /** How many MiB were free at the last check. */
  long freeMebibytes() {
    return free / MEBIBYTE;
  }

  /** Whether copies may take part, according to the last check. */
  boolean isEnough() {
    return isEnough;
  }

  /** A message that says why copies may not take part, and what to do; empty while they may. */
  Optional<String> problem() {
    return isEnough
        ? Optional.empty()
        : Optional.of(fault.get().orElseGet(this::lackOfSpaceMessage));
  }

  private String lackOfSpaceMessage() {
    return "Only "
        + freeMebibytes()
        + " MiB are free on this worker's disk, and --min-free is "
        + minFree / MEBIBYTE
        + " MiB, so its copies of replicated groups are closed. They open again when "
        + (reopenThresholdBytes() + MEBIBYTE - 1) / MEBIBYTE
        + " MiB are free: free some space, or restart the worker with a lower --min-free.";
  }
}
