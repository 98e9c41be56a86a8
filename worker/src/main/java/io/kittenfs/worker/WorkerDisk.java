package io.kittenfs.worker;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.math.LongMath;
import io.kittenfs.model.SlotTable;
import io.kittenfs.model.SpaceUse;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.wire.DiskLoad;
import java.io.Closeable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * The disk of a worker's directory: its file system, or as much of it as {@code --capacity} allows.
 * Safe for use by many threads.
 */
final class WorkerDisk {
  /** Adding up the stores for each write would slow small ones down. */
  private static final Duration MEASURING_INTERVAL = Duration.ofMillis(50);

  /** Keeps heartbeats small. */
  private static final int MAX_LARGE_SLOTS = 64;

  private static final long ALWAYS_LARGE = 64 << 20;

  private final Path directory;
  private final FileSystems fileSystems;
  private final String name;
  private final OptionalLong capacity;

  private volatile long used;

  WorkerDisk(Path directory, FileSystems fileSystems, OptionalLong capacity) {
    this.directory = directory;
    this.fileSystems = fileSystems;
    this.name = capacity.isPresent() ? directory.toString() : fileSystems.name(directory);
    this.capacity = capacity;
  }

  /** Keeps count of the bytes that the capacity limits, until the result is closed. */
  Closeable count(LongSupplier usedBytes, Scheduler scheduler) {
    TaskQueue queue = new TaskQueue(scheduler, "capacity");
    if (capacity.isPresent()) {
      used = usedBytes.getAsLong();
      queue.every(MEASURING_INTERVAL, () -> used = usedBytes.getAsLong());
    }
    return queue::close;
  }

  long size() {
    return Math.min(fileSystems.size(directory), capacity.orElse(Long.MAX_VALUE));
  }

  long free() {
    long free = fileSystems.free(directory);
    return capacity.isEmpty() ? free : Math.max(0, Math.min(free, capacity.getAsLong() - used));
  }

  /** All that a worker's stores take. */
  static long sum(SpaceUse use) {
    return use.values() + use.kept() + use.logs() + use.reclaiming() + use.other();
  }

  /**
   * The figures for the master.
   *
   * @param slots the size of each slot that is not empty
   * @param slotCount of how many slots the worker has a copy
   * @param room the bytes that can be written now
   * @param yielding the bytes that give way to new values
   */
  DiskLoad load(Map<Integer, Long> slots, int slotCount, long room, long yielding) {
    long bytes = slots.values().stream().mapToLong(Long::longValue).sum();
    long large =
        Math.max(
            2 * bytes / Math.max(1, slotCount),
            Math.min(ALWAYS_LARGE, size() / (2 * SlotTable.SLOTS)));
    return new DiskLoad(
        directory.toAbsolutePath().normalize().toString(),
        name,
        bytes,
        LongMath.saturatedAdd(room, yielding),
        slots.entrySet().stream()
            .filter(slot -> slot.getValue() > large)
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .limit(MAX_LARGE_SLOTS)
            .collect(
                ImmutableSortedMap.toImmutableSortedMap(
                    Comparator.naturalOrder(), Map.Entry::getKey, Map.Entry::getValue)));
  }
}
