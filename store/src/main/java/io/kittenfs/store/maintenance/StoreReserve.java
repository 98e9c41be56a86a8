package io.kittenfs.store.maintenance;

import io.kittenfs.error.KittenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.log.CommandLog;
import io.kittenfs.store.blob.BlobPeers;
import io.kittenfs.store.blob.BlobReaper;
import io.kittenfs.store.record.BucketRows;
import io.kittenfs.store.record.Counters;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoreTotals;
import io.kittenfs.store.runtime.IdlePause;
import io.kittenfs.store.runtime.Upkeep;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * The space that a store can give back when its disk needs it: first that of dead rows, then that
 * of the values kept for undo. Only the leader can remove kept values, so any other copy asks the
 * leader. Thread-safe.
 */
public final class StoreReserve implements SpaceGuard.ReclaimableSpace, AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Database database;
  private final CommandLog log;
  private final Scheduler scheduler;
  private final Janitor janitor;
  private final BlobReaper reaper;
  private final Reclaimer reclaimer;
  private final BlobPeers peers;
  private final SpaceGuard space;
  private final Job task;
  private final IdlePause idlePause;
  private volatile long compactionBacklogBytes;

  public StoreReserve(
      Database database,
      CommandLog log,
      Janitor janitor,
      BlobReaper reaper,
      Reclaimer reclaimer,
      BlobPeers peers,
      SpaceGuard space,
      Upkeep upkeep) {
    this.database = database;
    this.log = log;
    this.scheduler = upkeep.scheduler();
    this.janitor = janitor;
    this.reaper = reaper;
    this.reclaimer = reclaimer;
    this.peers = peers;
    this.space = space;
    this.idlePause = new IdlePause(database.residentChanges(), upkeep.pause());
    this.task = new TaskQueue(upkeep.scheduler(), "kept-values").newJob(upkeep.pause(), this::run);
  }

  private Duration run() {
    compactionBacklogBytes = readOrDefault(0L, reclaimer::backlogBytes);
    return space.freeSpaceInAdvance() || compactionBacklogBytes > 0
        ? POLL_INTERVAL
        : idlePause.nextPause(task);
  }

  @Override
  public long backlogBytes() {
    return compactionBacklogBytes;
  }

  public void start() {
    space.add(this);
    task.start();
  }

  @Override
  public long keptBytes() {
    Counters kept =
        readOrDefault(Counters.ZERO, () -> StoreTotals.of(database.residentRows()).kept());
    return kept.bytes() + kept.keys() * StoreTotals.MIN_RECORD_OVERHEAD;
  }

  @Override
  public boolean holdsValues() {
    return readOrDefault(false, () -> StoreTotals.of(database.residentRows()).held().keys() > 0);
  }

  @Override
  public boolean hasVersions() {
    return readOrDefault(
        false, () -> !BucketRows.rules(database.residentRows()).versioning().isEmpty());
  }

  @Override
  public long deadBytes() {
    return reclaimer.reclaimableBytes();
  }

  @Override
  public long temporaryBytes() {
    return readOrDefault(0L, database::temporaryBytes);
  }

  @Override
  public boolean reclaimNow() {
    return reclaimer.requestUrgentCompaction();
  }

  @Override
  public boolean isRemoving() {
    if (janitor.isPurgingKeptValues()) {
      return true;
    }
    if (janitor.pinnedBlobs() == 0 && readOrDefault(false, this::hasDeadBlobs)) {
      janitor.wake();
      return true;
    }
    return reaper.pendingRemovalCount() > 0;
  }

  private boolean hasDeadBlobs() {
    try (Cursor cursor = database.cursor()) {
      cursor.seek(RowKeys.deadBlobs());
      return cursor.nextWithin(RowKeys.deadBlobs());
    }
  }

  @Override
  public OptionalLong cutoffFor(long bytes) {
    SlotSweep sweep = new SlotSweep(database, log, scheduler, task::isClosed);
    return readOrDefault(OptionalLong.empty(), () -> sweep.cutoffMillisToFree(bytes));
  }

  @Override
  public void giveUp(long upToMillis) {
    if (log.role().leads()) {
      janitor.purgeKeptValuesUpTo(upToMillis);
    } else {
      peers.purgeUndoValues(upToMillis);
    }
  }

  /**
   * Reads a figure, or returns a default on failure. Writes to other stores ask for these figures,
   * and must not fail because this store is closed or damaged.
   */
  private static <T> T readOrDefault(T defaultValue, Supplier<T> reading) {
    try {
      return reading.get();
    } catch (KittenException e) {
      return defaultValue;
    }
  }

  @Override
  public void close() {
    space.remove(this);
    task.close();
  }
}
