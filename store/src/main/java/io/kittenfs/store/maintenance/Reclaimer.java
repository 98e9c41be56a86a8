package io.kittenfs.store.maintenance;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Doubles;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.CompactionPass;
import io.kittenfs.leveldb.Compactor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.DeadBytes;
import io.kittenfs.leveldb.KeyRange;
import io.kittenfs.leveldb.ReplacedTables;
import io.kittenfs.store.database.Damage;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoreTotals;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.ValueRowTotals;
import io.kittenfs.store.runtime.IdlePause;
import io.kittenfs.store.runtime.Upkeep;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the dead rows and replaced tables of a store's database are removed, and how fast.
 * LevelDB by itself removes them only in the course of later writes. Each copy does this for
 * itself. Thread-safe.
 */
public final class Reclaimer implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(Reclaimer.class);
  private static final byte RECORDS_FAMILY = RowKeys.records()[0];
  private static final byte VALUES_FAMILY = RowKeys.valueRows()[0];

  /** The families that have nearly all bytes, and whose live bytes the counters show. */
  private static final ImmutableList<Byte> COUNTED_FAMILIES =
      ImmutableList.of(RECORDS_FAMILY, VALUES_FAMILY);

  /**
   * A row family (the rows whose keys have the same first byte) with fewer bytes of dead rows than
   * this is never compacted.
   */
  private static final long MIN_DEAD_BYTES = 1 << 20;

  // A compaction may rewrite a whole row family, so it starts only when a share of the family's
  // bytes is dead: MAX_DEAD_SHARE on a disk with plenty of room, down to MIN_DEAD_SHARE on a full
  // one.
  private static final double MAX_DEAD_SHARE = 1.0 / 6;
  private static final double MIN_DEAD_SHARE = 0.01;

  /**
   * Removing dead rows is urgent when the room for writes is less than this many times their size.
   */
  private static final int URGENT_ROOM_FACTOR = 4;

  /**
   * While disk space is short, the database is flushed when it has more unmerged bytes than this,
   * so that LevelDB never has to rewrite much at once.
   */
  private static final long MAX_UNMERGED_BYTES = 16 << 20;

  private static final int BUSY_READS_PER_SECOND = 100;

  /**
   * The longest time for which a compaction that is not urgent is postponed while the database is
   * busy.
   */
  private static final Duration MAX_DELAY = Duration.ofMinutes(1);

  /**
   * While the database is busy, the pause after a compaction step is this many times as long as the
   * step took.
   */
  private static final int PAUSE_FACTOR = 9;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final int MAX_CURSOR_POLLS = 100;

  /** Checking for replaced tables lists the files, so it happens once in this many intervals. */
  private static final int INTERVALS_PER_TABLE_CHECK = 10;

  private final Database database;
  private final DeadBytes deadBytes;
  private final Compactor compactor;
  private final ReplacedTables replacedTables;
  private final SpaceGuard space;
  private final Damage damage;
  private final Scheduler scheduler;
  private final Duration interval;
  private final Job task;
  private final IdlePause idle;

  /** The size of the tables of each family, as of the last run. */
  private final Map<Byte, Long> tableBytes = new ConcurrentHashMap<>();

  /** Whether a write has been waiting for room since the last passes were planned. */
  private volatile boolean isWriteWaitingForRoom;

  /** Whether the compaction lacks room, or has been waiting for a cursor for a while. */
  private volatile boolean isStalled;

  private volatile boolean hasFailed;

  /** The planned passes. Only the task changes the queue. */
  private final Queue<CompactionPass> passes = new ConcurrentLinkedQueue<>();

  // Only the task uses these.
  private long waitingSince;
  private long pauseEndsAt;
  private long measuredAt;
  private long tablesCheckedAt;
  private long readsAtLastCheck;
  private int cursorPolls;
  private boolean wasBusy;
  private boolean hasWarned;

  public Reclaimer(Database database, SpaceGuard space, Damage damage, Upkeep upkeep) {
    this.database = database;
    this.deadBytes = database.deadBytes();
    this.compactor = new Compactor(database);
    this.replacedTables = new ReplacedTables(database, compactor);
    this.space = space;
    this.damage = damage;
    this.scheduler = upkeep.scheduler();
    this.interval = upkeep.pause();
    this.idle = new IdlePause(database.residentChanges(), interval);
    this.task = new TaskQueue(scheduler, "reclaimer").newJob(interval, this::run);
    this.waitingSince = scheduler.nanoTime();
    this.pauseEndsAt = waitingSince;
    this.measuredAt = waitingSince;
    this.tablesCheckedAt = waitingSince;
  }

  /**
   * Starts the work.
   *
   * @param knowsDeadBytes whether the counts of dead bytes were saved at the last stop. Otherwise
   *     all bytes that the counters of the slots do not explain may be dead
   */
  public void start(boolean knowsDeadBytes) {
    database.deadRuns().watch(RowKeys.nameFamilies());
    try {
      if (!knowsDeadBytes) {
        for (byte family : RowKeys.diskFamilies()) {
          deadBytes.add(family, compactor.tableBytes(KeyRange.ofFamily(family)));
        }
        NavigableMap<byte[], byte[]> rows = database.residentRows();
        long inRows =
            new StoreView(rows::get).valueRowTotals().map(ValueRowTotals::bytes).orElse(0L);
        deadBytes.add(VALUES_FAMILY, -inRows);
        deadBytes.add(RECORDS_FAMILY, inRows - StoreTotals.of(rows).minRecordBytes());
      }
      measureTables();
    } catch (KittenException e) {
      fail(e);
    }
    task.start(interval);
  }

  /** The bytes of dead rows that running or due compactions will free soon. */
  public long dueBytes() {
    return bytesDueForCompaction(passes.isEmpty() ? freeBytes() : 0);
  }

  /** The bytes that would be freed if the disk were full. */
  long reclaimableBytes() {
    return bytesDueForCompaction(0);
  }

  /**
   * Returns the compactor's {@linkplain Compactor#backlogBytes backlog} in bytes; 0 after a failure
   * or if the database is damaged, because no compaction will run then.
   */
  long backlogBytes() {
    return hasFailed || damage.description().isPresent() ? 0 : compactor.backlogBytes();
  }

  /**
   * Starts to compact dead rows without delay, because a write is waiting for disk space. Does not
   * block. Returns false if there is nothing to free or the compaction is stalled.
   */
  boolean requestUrgentCompaction() {
    if (reclaimableBytes() == 0) {
      return false;
    }
    if (!isWriteWaitingForRoom) {
      isWriteWaitingForRoom = true;
      task.wake();
    }
    return !isStalled;
  }

  /**
   * Waits until a full disk has room to keep a deleted value, and returns whether it has. Waits
   * only if removing dead rows frees room cheaply: deleting is how users free a full disk, so it
   * must stay fast.
   */
  public boolean tryMakeRoomForKeptValue() {

    if (COUNTED_FAMILIES.stream()
        .allMatch(family -> deadBytes.of(family) < MAX_DEAD_SHARE * sizeOf(family))) {
      return false;
    }
    try {
      space.makeRoom(0, scheduler);
      return true;
    } catch (KittenException e) {
      return false;
    }
  }

  private long freeBytes() {
    long room = isWriteWaitingForRoom ? 0 : space.writableBytes();
    return space.isFull() ? Math.min(0, room) : room;
  }

  private long bytesDueForCompaction(long freeBytes) {
    return familiesDueForCompaction(freeBytes).mapToLong(deadBytes::of).sum();
  }

  private Stream<Byte> familiesDueForCompaction(long freeBytes) {
    return Bytes.asList(RowKeys.diskFamilies()).stream()
        .filter(family -> !isSuspended() && deadBytes.of(family) >= MIN_DEAD_BYTES)
        .filter(family ->
            deadBytes.of(family) >= deadShareThreshold(family, freeBytes) * sizeOf(family));
  }

  private double deadShareThreshold(byte family, long freeBytes) {
    double urgentShare = (double) freeBytes / URGENT_ROOM_FACTOR / sizeOf(family);
    return Doubles.constrainToRange(urgentShare, MIN_DEAD_SHARE, MAX_DEAD_SHARE);
  }

  private long sizeOf(byte family) {
    return Math.max(1, tableBytes.getOrDefault(family, 0L));
  }

  /**
   * Whether compactions must not run. A compaction that meets a damaged table makes LevelDB refuse
   * all writes.
   */
  private boolean isSuspended() {
    return hasFailed || damage.mayAffectTables();
  }

  private Duration run() {
    try {
      return isSuspended() ? interval : damage.recordReadFailures(this::step);
    } catch (UncheckedIOException e) {
      fail(e);
    } catch (KittenException e) {
      LOGGER.debug("The database is damaged, or was just replaced", e);
    }
    passes.clear();
    return interval;
  }

  private void fail(RuntimeException cause) {
    hasFailed = true;
    LOGGER.error(
        "The space of deleted values is not freed until this store is opened again", cause);
  }

  private Duration step() {
    long began = scheduler.nanoTime();
    measureTables();
    boolean yields = isBusy(began) && dueBytes() < freeBytes() / URGENT_ROOM_FACTOR;
    if (passes.isEmpty()) {
      planCompactions(began, yields);
    }
    boolean advances = !passes.isEmpty() && !(yields && began - pauseEndsAt < 0);
    boolean flushes = space.isLowOnSpace() && compactor.unmergedBytes() > MAX_UNMERGED_BYTES;
    boolean removes =
        passes.isEmpty() && (!wasBusy || space.isLowOnSpace()) && hasReplacedTables(began);
    if (!advances && !flushes && !removes) {
      return passes.isEmpty() && !wasBusy && !space.isLowOnSpace()
          ? idle.nextPause(task)
          : interval;
    }
    if (compactor.isBlockedByCursor()) {
      isStalled = ++cursorPolls > MAX_CURSOR_POLLS;
      return isStalled ? interval : POLL_INTERVAL;
    }
    cursorPolls = 0;
    if (space.isLowOnSpace() && compactor.isEngineCompactionBehind()) {
      return POLL_INTERVAL;
    }
    isStalled = !hasRoom();
    if (isStalled) {
      return interval;
    }
    try {
      if (advances) {
        runCompactionStep(began);
        return Duration.ZERO;
      }
      if (removes) {
        replacedTables.remove();
      } else {
        compactor.flush();
      }
      return interval;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean hasReplacedTables(long now) {
    if (now - tablesCheckedAt < INTERVALS_PER_TABLE_CHECK * interval.toNanos()) {
      return false;
    }
    tablesCheckedAt = now;
    return replacedTables.hasRemovableTables();
  }

  private void runCompactionStep(long startNanos) throws IOException {
    if (passes.element().step()) {
      passes.remove();
    }
    long now = scheduler.nanoTime();
    waitingSince = now;
    pauseEndsAt = now + PAUSE_FACTOR * (now - startNanos);
  }

  private void measureTables() {
    for (byte family : RowKeys.diskFamilies()) {
      if (deadBytes.of(family) >= MIN_DEAD_BYTES) {
        tableBytes.put(family, compactor.tableBytes(KeyRange.ofFamily(family)));
      }
    }
  }

  private void planCompactions(long now, boolean yieldsToRequests) {
    COUNTED_FAMILIES.forEach(this::capDeadBytesEstimate);
    long room = freeBytes();
    isWriteWaitingForRoom = false;
    List<Byte> due = familiesDueForCompaction(room).toList();
    if (due.isEmpty()) {
      isStalled = false;
      hasWarned = false;
    }
    if (due.isEmpty() && !database.deadRuns().hasNewSamples()) {
      waitingSince = now;
    } else if (!yieldsToRequests || now - waitingSince >= MAX_DELAY.toNanos()) {
      // Compact down to half the threshold, so that the dead rows that remain do not trigger the
      // next compaction at once.
      due.forEach(
          family -> passes.add(compactor.newPass(family, deadShareThreshold(family, room) / 2)));
      if (due.isEmpty()) {
        // Long sequences of deleted rows in the indexes of key names take little space, but slow
        // down listings, which must skip them to find their end.
        database.deadRuns().takeNewRuns().forEach(run -> passes.add(compactor.newPass(run)));
        waitingSince = now;
      }
    }
  }

  /**
   * Lowers the count of dead bytes to what the files can still hold: LevelDB has removed the rest
   * by itself.
   */
  private void capDeadBytesEstimate(byte family) {
    long counted = deadBytes.of(family);
    if (counted >= MIN_DEAD_BYTES) {
      // Read the live bytes before the size of the files, so that concurrent writes cannot make
      // the estimate of dead bytes too small.
      long live = StoreTotals.of(database.residentRows()).minRecordBytes();
      long files = database.diskBytes();
      if (files > 0) {
        deadBytes.add(family, Math.min(0, files - live - counted));
      }
    }
  }

  private boolean isBusy(long now) {
    if (now - measuredAt >= interval.toNanos()) {
      long reads = database.rowsRead();
      wasBusy = (reads - readsAtLastCheck) * 1e9 / (now - measuredAt) >= BUSY_READS_PER_SECOND;
      measuredAt = now;
      readsAtLastCheck = reads;
    }
    return wasBusy;
  }

  /**
   * Whether the disk has room for the next step. The native engine ends the process if the disk
   * runs out during a compaction.
   */
  private boolean hasRoom() {
    long free = space.freeBytes();
    long dead = COUNTED_FAMILIES.stream().mapToLong(deadBytes::of).sum();
    long needed = compactor.roomNeeded(Math.max(0, database.diskBytes() - dead));
    boolean lacksRoom = free < needed;
    if (lacksRoom && !hasWarned && !passes.isEmpty()) {
      hasWarned = true;
      LOGGER.warn(
          "Freeing the space of deleted values needs {} MiB for a moment, but only {} MiB are"
              + " free. If this lasts, delete more keys or other files.",
          (needed >> 20) + 1,
          free >> 20);
    }
    return !lacksRoom;
  }

  /** Waits for the current step. Idempotent. */
  @Override
  public void close() {
    task.close();
  }
}
