package io.kittenfs.worker;

import io.kittenfs.wire.DiskSpace;
import java.util.function.LongSupplier;

/**
 * Measures how full the disk is. It is nearly full from the moment when less than twice {@code
 * --min-free} is free, or can be freed, until three times as much is; the gap prevents repeated
 * warnings. Writes are refused below {@code --min-free}. Used by one thread.
 */
final class DiskWatch {
  private final LongSupplier free;
  private final LongSupplier reserve;
  private final LongSupplier backlog;
  private final LongSupplier total;
  private final long minFree;
  private boolean nearlyFull;

  /**
   * @param free returns the free bytes on the disk
   * @param reserve returns the bytes of dead rows and kept values, which give way by themselves
   * @param backlog returns the free bytes that overdue compactions need
   * @param total returns the size of the disk in bytes
   * @param minFree free bytes below which writes are refused; 0 for never
   */
  DiskWatch(
      LongSupplier free,
      LongSupplier reserve,
      LongSupplier backlog,
      LongSupplier total,
      long minFree) {
    this.free = free;
    this.reserve = reserve;
    this.backlog = backlog;
    this.total = total;
    this.minFree = minFree;
  }

  /**
   * Measures the disk now.
   *
   * @param lacksRoom whether it refuses writes for lack of bytes or inodes, whatever is free
   */
  DiskSpace poll(boolean lacksRoom) {
    long now = free.getAsLong();
    int factor = nearlyFull ? 3 : 2;
    long room = now - minFree - backlog.getAsLong();
    boolean isTight = room < (nearlyFull ? minFree / 2 : 0);
    nearlyFull =
        isTight || (now / factor < minFree && (now + reserve.getAsLong()) / factor < minFree);
    return new DiskSpace(
        now,
        total.getAsLong(),
        nearlyFull,
        0,
        room < 0 || lacksRoom,
        false,
        null,
        minFree,
        false,
        null,
        false,
        0,
        null,
        null,
        null);
  }
}
