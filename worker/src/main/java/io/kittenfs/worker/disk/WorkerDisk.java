package io.kittenfs.worker.disk;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.math.LongMath;
import io.kittenfs.files.FileSystems;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.model.cluster.SpaceUse;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.wire.cluster.DiskFault.Cause;
import io.kittenfs.wire.cluster.DiskLoad;
import java.io.Closeable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * The disk of a worker's directory: its file system, or as much of it as {@code --capacity} allows.
 * Safe for use by many threads.
 */
public final class WorkerDisk {
  /**
   * The stores are measured at this interval, because adding them up for each write would slow
   * small writes down.
   */
  private static final Duration MEASURING_INTERVAL = Duration.ofMillis(50);

  /**
   * The maximum number of unusually large slots that a heartbeat lists, to keep heartbeats small.
   */
  private static final int MAX_REPORTED_LARGE_SLOTS = 64;

  private static final long LARGE_SLOT_BYTES = 64 << 20;

  private final Path directory;
  private final FileSystems fileSystems;
  private final String fileSystemName;
  private final OptionalLong capacityBytes;
  private final long minFreeBytes;
  private final DiskHealth health;

  private volatile long measuredUsedBytes;

  /**
   * The last known size and free bytes of the file system, which are reported while the disk is
   * unmounted. Otherwise it would seem full, and the values kept for undo would be erased to make
   * room.
   */
  private volatile long lastSizeBytes;

  private volatile long lastFreeBytes;

  /** Whether the disk was nearly full at the last check. Only the heartbeats use this field. */
  private boolean wasNearlyFull;

  public WorkerDisk(
      Path directory,
      FileSystems fileSystems,
      OptionalLong capacityBytes,
      long minFreeBytes,
      DiskHealth health) {
    this.capacityBytes = capacityBytes;
    this.minFreeBytes = minFreeBytes;
    this.health = health;
    this.directory = directory;
    this.fileSystems = fileSystems;
    this.fileSystemName = fileSystems.fileSystemName(directory);
  }

  /**
   * Begins to measure periodically how many bytes the worker uses, if {@code --capacity} limits
   * them. Closing the result ends the measuring.
   */
  public Closeable startMeasuringUse(LongSupplier usedBytes, Scheduler scheduler) {
    TaskQueue queue = new TaskQueue(scheduler, "capacity");
    if (capacityBytes.isPresent()) {
      measuredUsedBytes = usedBytes.getAsLong();
      queue.runEvery(MEASURING_INTERVAL, () -> measuredUsedBytes = usedBytes.getAsLong());
    }
    return queue::close;
  }

  public long sizeBytes() {
    long size = fileSystems.totalBytes(directory);
    lastSizeBytes = size > 0 ? size : lastSizeBytes;
    return Math.min(lastSizeBytes, capacityBytes.orElse(Long.MAX_VALUE));
  }

  /** The bytes that are really free, whatever else may be wrong with the disk. */
  public long freeBytes() {
    long free = freeBytesOnFileSystem();
    return capacityBytes.isEmpty()
        ? free
        : Math.max(0, Math.min(free, capacityBytes.getAsLong() - measuredUsedBytes));
  }

  private long freeBytesOnFileSystem() {
    long free = fileSystems.freeBytes(directory);
    if (free == 0 && fileSystems.totalBytes(directory) == 0) {
      free = lastFreeBytes;
    }
    lastFreeBytes = free;
    return free;
  }

  public long minFreeBytes() {
    return minFreeBytes;
  }

  /**
   * Whether the disk is nearly full: from the moment when less than twice {@code --min-free} is
   * free, or can be freed, until three times as much is. The gap prevents repeated warnings.
   *
   * @param reclaimableBytes the bytes of dead rows and kept values, which are freed automatically
   *     when room is needed
   * @param compactionBacklogBytes the free bytes that overdue compactions need
   */
  public boolean checkNearlyFull(long reclaimableBytes, long compactionBacklogBytes) {
    long free = freeBytes();
    boolean isTight =
        free - minFreeBytes - compactionBacklogBytes < (wasNearlyFull ? minFreeBytes / 2 : 0);
    wasNearlyFull =
        isTight
            || LongMath.saturatedAdd(free, reclaimableBytes) / (wasNearlyFull ? 3 : 2)
                < minFreeBytes;
    return wasNearlyFull;
  }

  /** Whether the disk takes no writes, however much is deleted. */
  public boolean hasFailed() {
    return health.state() == SpaceGuard.DiskState.FAILED;
  }

  /** Whether a check of the disk has been waiting for seconds. */
  public boolean isFrozen() {
    return health.hasFault(Cause.FROZEN);
  }

  /**
   * Why the worker's copies of replicated groups must close, for another reason than space; empty
   * if they need not. Also empty for a frozen disk, on which they cannot close.
   */
  public Optional<String> whyCopiesMustClose() {
    return health
        .fault()
        .filter(any -> hasFailed() && !isFrozen())
        .map(fault -> "This disk " + fault.cause().text() + ". Its copies are closed.");
  }

  /** All bytes that a worker's stores take. */
  public static long totalBytes(SpaceUse use) {
    return use.values() + use.kept() + use.logs() + use.reclaiming() + use.other();
  }

  /**
   * Reports to the master how much data the disk holds, how much room it has left, and which slots
   * are unusually large.
   *
   * @param bytesBySlot the size of each slot that is not empty
   * @param slotCount the number of slots of which the worker has a copy
   * @param writableBytes the bytes that can be written now
   * @param reclaimableBytes the bytes that can be freed for new values
   */
  public DiskLoad load(
      Map<Integer, Long> bytesBySlot, int slotCount, long writableBytes, long reclaimableBytes) {
    long bytes = bytesBySlot.values().stream().mapToLong(Long::longValue).sum();
    long large =
        Math.max(
            2 * bytes / Math.max(1, slotCount),
            Math.min(LARGE_SLOT_BYTES, sizeBytes() / (2 * SlotTable.SLOTS)));
    return new DiskLoad(
        directory.toAbsolutePath().normalize().toString(),
        capacityBytes.isPresent() ? directory.toString() : fileSystemName,
        bytes,
        health.fault().isPresent() && !isFrozen()
            ? Math.min(0, writableBytes)
            : LongMath.saturatedAdd(writableBytes, reclaimableBytes),
        bytesBySlot.entrySet().stream()
            .filter(slot -> slot.getValue() > large)
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .limit(MAX_REPORTED_LARGE_SLOTS)
            .collect(
                ImmutableSortedMap.toImmutableSortedMap(
                    Comparator.naturalOrder(), Map.Entry::getKey, Map.Entry::getValue)),
        capacityBytes.isPresent()
            ? new DiskLoad.FileSystem(fileSystemName, freeBytesOnFileSystem())
            : null);
  }
}
