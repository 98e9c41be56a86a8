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
  private static final int MAX_LARGE_SLOTS = 64;

  private static final long LARGE_SLOT_BYTES = 64 << 20;

  private final Path directory;
  private final FileSystems fileSystems;
  private final String fileSystem;
  private final OptionalLong capacity;
  private final long minFree;
  private final DiskHealth health;

  private volatile long used;

  /**
   * The last known size and free bytes of the file system, which are reported while the disk is
   * unmounted. Otherwise it would seem full, and the values kept for undo would be erased to make
   * room.
   */
  private volatile long lastSize;

  private volatile long lastFree;

  /** Whether the disk was nearly full at the last check. Only the heartbeats use this field. */
  private boolean wasNearlyFull;

  public WorkerDisk(
      Path directory,
      FileSystems fileSystems,
      OptionalLong capacity,
      long minFree,
      DiskHealth health) {
    this.capacity = capacity;
    this.minFree = minFree;
    this.health = health;
    this.directory = directory;
    this.fileSystems = fileSystems;
    this.fileSystem = fileSystems.name(directory);
  }

  /**
   * Begins to measure periodically how many bytes the worker uses, if {@code --capacity} limits
   * them. Closing the result ends the measuring.
   */
  public Closeable startMeasuringUse(LongSupplier usedBytes, Scheduler scheduler) {
    TaskQueue queue = new TaskQueue(scheduler, "capacity");
    if (capacity.isPresent()) {
      used = usedBytes.getAsLong();
      queue.every(MEASURING_INTERVAL, () -> used = usedBytes.getAsLong());
    }
    return queue::close;
  }

  public long size() {
    long size = fileSystems.size(directory);
    lastSize = size > 0 ? size : lastSize;
    return Math.min(lastSize, capacity.orElse(Long.MAX_VALUE));
  }

  /** The bytes that are really free, whatever else may be wrong with the disk. */
  public long free() {
    long free = freeOnFileSystem();
    return capacity.isEmpty() ? free : Math.max(0, Math.min(free, capacity.getAsLong() - used));
  }

  private long freeOnFileSystem() {
    long free = fileSystems.free(directory);
    if (free == 0 && fileSystems.size(directory) == 0) {
      free = lastFree;
    }
    lastFree = free;
    return free;
  }

  public long minFree() {
    return minFree;
  }

  /**
   * Whether the disk is nearly full: from the moment when less than twice {@code --min-free} is
   * free, or can be freed, until three times as much is. The gap prevents repeated warnings.
   *
   * @param yielding the bytes of dead rows and kept values, which are freed automatically when room
   *     is needed
   * @param backlog the free bytes that overdue compactions need
   */
  public boolean checkNearlyFull(long yielding, long backlog) {
    long free = free();
    boolean isTight = free - minFree - backlog < (wasNearlyFull ? minFree / 2 : 0);
    wasNearlyFull =
        isTight || LongMath.saturatedAdd(free, yielding) / (wasNearlyFull ? 3 : 2) < minFree;
    return wasNearlyFull;
  }

  /** Whether the disk takes no writes, however much is deleted. */
  public boolean hasFailed() {
    return health.state() == SpaceGuard.State.FAILED;
  }

  boolean isFrozen() {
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
        .map(
            fault ->
                "This worker's disk "
                    + fault.cause().text()
                    + ". Its copies of replicated groups are closed.");
  }

  /** All bytes that a worker's stores take. */
  public static long totalBytes(SpaceUse use) {
    return use.values() + use.kept() + use.logs() + use.reclaiming() + use.other();
  }

  /**
   * Reports to the master how much data the disk holds, how much room it has left, and which slots
   * are unusually large.
   *
   * @param slots the size of each slot that is not empty
   * @param slotCount the number of slots of which the worker has a copy
   * @param room the bytes that can be written now
   * @param yielding the bytes that can be freed for new values
   */
  public DiskLoad load(Map<Integer, Long> slots, int slotCount, long room, long yielding) {
    long bytes = slots.values().stream().mapToLong(Long::longValue).sum();
    long large =
        Math.max(
            2 * bytes / Math.max(1, slotCount),
            Math.min(LARGE_SLOT_BYTES, size() / (2 * SlotTable.SLOTS)));
    return new DiskLoad(
        directory.toAbsolutePath().normalize().toString(),
        capacity.isPresent() ? directory.toString() : fileSystem,
        bytes,
        health.fault().isPresent() && !isFrozen()
            ? Math.min(0, room)
            : LongMath.saturatedAdd(room, yielding),
        slots.entrySet().stream()
            .filter(slot -> slot.getValue() > large)
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .limit(MAX_LARGE_SLOTS)
            .collect(
                ImmutableSortedMap.toImmutableSortedMap(
                    Comparator.naturalOrder(), Map.Entry::getKey, Map.Entry::getValue)),
        capacity.isPresent() ? new DiskLoad.FileSystem(fileSystem, freeOnFileSystem()) : null);
  }
}
