package io.kittenfs.store;

import io.kittenfs.error.KittenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.log.CommandLog;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.tasks.Job;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Gives up deleted and replaced values early, when the disk of this copy needs their space. Only
 * the leader can remove them, so any other copy asks it to. Thread-safe.
 */
final class KeptValues implements SpaceGuard.Reserve, AutoCloseable {
  private final SlotReader slots;
  private final CommandLog log;
  private final Janitor janitor;
  private final BlobReaper reaper;
  private final BlobPeers peers;
  private final StoreClock clock;
  private final SpaceGuard space;
  private final Job task;

  KeptValues(
      SlotReader slots,
      CommandLog log,
      Janitor janitor,
      BlobReaper reaper,
      BlobPeers peers,
      StoreClock clock,
      SpaceGuard space,
      Upkeep upkeep) {
    this.slots = slots;
    this.log = log;
    this.janitor = janitor;
    this.reaper = reaper;
    this.peers = peers;
    this.clock = clock;
    this.space = space;
    this.task = upkeep.job("kept-values", this::run);
  }

  void start() {
    space.add(this);
    task.start();
  }

  /** The older half goes, then half of the rest a second later. */
  private boolean run() {
    if (space.isShort()) {
      olderHalf().ifPresent(this::giveUp);
    }
    return false;
  }

  @Override
  public long bytes() {
    StoreView view = new StoreView(slots.database()::get);
    return orElse(
        0L,
        () ->
            slots.overview().all().stream()
                .filter(slot -> slot.aside() > 0)
                .mapToLong(slot -> view.counters(slot.slot(), Layer.KEPT).blobBytes())
                .sum());
  }

  @Override
  public boolean isRemoving() {
    if (janitor.pinnedBlobs() == 0 && orElse(false, this::hasDeadBlobs)) {
      janitor.wake();
      return true;
    }
    return reaper.pending() > 0;
  }

  private boolean hasDeadBlobs() {
    try (Cursor cursor = slots.database().cursor()) {
      cursor.seek(RowKeys.deadBlobs());
      return cursor.nextWithin(RowKeys.deadBlobs());
    }
  }

  @Override
  public OptionalLong olderHalf() {
    long now = clock.source().millis();
    SlotSweep sweep = new SlotSweep(slots.database(), log, clock, task::isClosed);
    return orElse(OptionalLong.empty(), sweep::oldestDeletion).stream()
        .map(oldest -> Math.max(oldest, oldest + (now - oldest) / 2))
        .findAny();
  }

  @Override
  public void giveUp(long upToMillis) {
    if (log.role().leads()) {
      janitor.forgetDeletedUpTo(upToMillis);
    } else {
      peers.forgetDeleted(upToMillis);
    }
  }

  /** Writes to other stores call here, and must not fail because this one is closed or damaged. */
  private static <T> T orElse(T nothing, Supplier<T> reading) {
    try {
      return reading.get();
    } catch (KittenException e) {
      return nothing;
    }
  }

  @Override
  public void close() {
    space.remove(this);
    task.close();
  }
}
