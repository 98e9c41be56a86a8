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
  private final long diskSizeBytes;
  private final long minFreeBytes;
  private final Supplier<Optional<String>> diskFaultMessage;
  private volatile boolean isEnough = true;

  /** Free bytes at the last check. */
  private volatile long freeBytes;

  /**
   * @param usableBytes returns the free bytes on the disk, called at each check
   * @param deadBytes returns the bytes that open stores are about to free
   * @param diskSizeBytes the size of the disk, in bytes
   * @param minFreeBytes free bytes below which writes are refused; 0 for never
   * @param diskFaultMessage returns why the disk takes no copies, however much is free
   */
  public ReplicaSpace(
      LongSupplier usableBytes,
      LongSupplier deadBytes,
      long diskSizeBytes,
      long minFreeBytes,
      Supplier<Optional<String>> diskFaultMessage) {
    this.diskFaultMessage = diskFaultMessage;
    this.diskSizeBytes = diskSizeBytes;
    this.usableBytes = usableBytes;
    this.deadBytes = deadBytes;
    this.minFreeBytes = minFreeBytes;
  }

  /**
   * Checks the disk; returns whether {@link #isEnough} has changed.
   *
   * @param makeSpace deletes what is not needed, called only when the disk is nearly full; returns
   *     whether there was anything
   */
  boolean poll(BooleanSupplier makeSpace) {
    boolean wasEnough = isEnough;
    freeBytes = usableBytes.getAsLong();
    if ((freeBytes / 2 < minFreeBytes || freeBytes < diskSizeBytes / 20)
        && makeSpace.getAsBoolean()) {
      freeBytes = usableBytes.getAsLong();
    }
    // A closed copy cannot compact its database. So the copies stay open with less free space
    // while they have dead rows, which a compaction will free.
    long closesBelow = Math.max(minFreeBytes / 4, minFreeBytes / 2 - deadBytes.getAsLong());
    isEnough =
        diskFaultMessage.get().isEmpty()
            && freeBytes >= (wasEnough ? closesBelow : reopenThresholdBytes());
    return isEnough != wasEnough;
  }

  private long reopenThresholdBytes() {
    return minFreeBytes - minFreeBytes / 4;
  }

  /** How many MiB were free at the last check. */
  long freeMebibytes() {
    return freeBytes / MEBIBYTE;
  }

  /** Whether copies may take part, according to the last check. */
  boolean isEnough() {
    return isEnough;
  }

  /** A message that says why copies may not take part, and what to do; empty while they may. */
  Optional<String> problem() {
    return isEnough
        ? Optional.empty()
        : Optional.of(diskFaultMessage.get().orElseGet(this::lackOfSpaceMessage));
  }

  private String lackOfSpaceMessage() {
    return "Only "
        + freeMebibytes()
        + " MiB are free on this disk, and --min-free is "
        + minFreeBytes / MEBIBYTE
        + " MiB, so its copies are closed. They open again when "
        + (reopenThresholdBytes() + MEBIBYTE - 1) / MEBIBYTE
        + " MiB are free: free some space, or restart the server with a lower --min-free.";
  }
}
