package io.kittenfs.store.maintenance;

import com.google.common.primitives.Longs;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.Refusal;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.log.Command;
import io.kittenfs.log.CommandLog;
import io.kittenfs.log.Leadership;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.model.history.SkippedTime;
import io.kittenfs.store.Store;
import io.kittenfs.store.command.FormatCommand;
import io.kittenfs.store.command.ImportCommand;
import io.kittenfs.store.command.MoveInCommand;
import io.kittenfs.store.command.MoveOutCommand;
import io.kittenfs.store.command.RememberedRequest;
import io.kittenfs.store.command.SweepCommand;
import io.kittenfs.store.database.ExportPins;
import io.kittenfs.store.database.RowWalk;
import io.kittenfs.store.database.SlotReader;
import io.kittenfs.store.database.SlotStatus;
import io.kittenfs.store.feed.Horizons;
import io.kittenfs.store.legacy.StoreUpgrade;
import io.kittenfs.store.record.ChangeMark;
import io.kittenfs.store.record.GenerationState;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.runtime.ClockWatch;
import io.kittenfs.store.runtime.IdlePause;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Mutex;
import io.kittenfs.tasks.TaskQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background work of a store, which runs while this copy is the leader. It completes what
 * earlier leaders left unfinished, and removes expired keys, deleted values that were kept long
 * enough, records of dropped generations and blobs of dropped records. The work that is left is
 * recorded in the store itself, so it continues after a restart or on another copy. Thread-safe.
 */
public final class Janitor implements Leadership, AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(Janitor.class);
  private static final long NEVER = -1;

  /**
   * How often the janitor looks for kept values, held values, remembered results and change marks
   * whose time is over, in milliseconds.
   */
  private static final long OLD_RECORD_SEARCH_INTERVAL_MILLIS = 60_000;

  private static final Duration REPORT_PAUSE = Duration.ofMinutes(1);

  /** Each search reads the keys again that only a jump of the clock has ended. */
  private static final Duration PAUSE_PER_LEFT_KEY = Duration.ofMillis(1);

  private final Database database;
  private final StoreOptions options;
  private final CommandLog log;
  private final ExportPins pins;
  private final LiveMoves moves;
  private final ImportSilence silence;
  private final SlotReader slots;
  private final StoreClock clock;
  private final Horizons horizons;
  private final StoreUpgrade upgrade;
  private final UsageCount usage;
  private final RuleUpdates rules;
  private final GapUpdates gaps;
  private final ClockWatch watch;

  /**
   * Kept values that were deleted up to this time must be removed early to make room; in
   * milliseconds since 1970.
   */
  private final AtomicLong purgeKeptUpToMillis = new AtomicLong(NEVER);

  /** Receives the size of each kept value that was removed early. */
  private final LongConsumer onKeptValuePurged;

  /** When the layers were last searched for old records, in milliseconds; used only by the task. */
  private long lastOldRecordSearchMillis = NEVER;

  /** When expired keys may be searched again, by the steady clock; used only by the task. */
  private long nextExpiryNanos;

  /** The command index at which there was last nothing to do; used only by the task. */
  private long idleAtCommandIndex = NEVER;

  /**
   * Why the last correction of dates failed, so that each reason is logged once; used only by the
   * task.
   */
  private String lastFailure = "";

  /** The unreadable generations that were already logged; used only by the task. */
  private final Set<Generation> unreadable = new HashSet<>();

  // What was removed since the last line in the log, and its time; used only by the task.
  private long removedExpiredKeys;
  private long removedUndoValues;
  private long reportedAt;

  private volatile int pendingSweeps;
  private volatile long pinnedBlobs;

  private final Mutex lifecycleLock;

  /** Null while this node does not lead; changed under {@link #lifecycleLock}. */
  private volatile Job task;

  private volatile IdlePause idle;

  /** Guarded by {@link #lifecycleLock}. */
  private boolean closed;

  private record Generation(int slot, int generation) {}

  public Janitor(
      SlotReader slots,
      StoreOptions options,
      CommandLog log,
      ExportPins pins,
      LiveMoves moves,
      ImportSilence silence,
      Horizons horizons,
      StoreUpgrade upgrade,
      UsageCount usage,
      ClockWatch watch,
      LongConsumer onKeptValuePurged) {
    this.onKeptValuePurged = onKeptValuePurged;
    this.database = slots.database();
    this.options = options;
    this.log = log;
    this.pins = pins;
    this.moves = moves;
    this.silence = silence;
    this.slots = slots;
    this.clock = watch.clock();
    this.watch = watch;
    this.horizons = horizons;
    this.upgrade = upgrade;
    this.usage = usage;
    this.rules = new RuleUpdates(database, log, options);
    this.gaps = new GapUpdates(database, log, options, clock);
    this.reportedAt = clock.steady().getAsLong() - REPORT_PAUSE.toNanos();
    this.nextExpiryNanos = clock.steady().getAsLong();
    this.lifecycleLock = new Mutex(clock.scheduler());
  }

  @Override
  public void leading() {
    lifecycleLock.run(this::start);
  }

  private void start() {
    if (closed) {
      return;
    }
    // Only a new store waits until its clock was compared with others.
    boolean isNew = database.get(RowKeys.format()) == null;
    submit(
        new FormatCommand(options.slots(), options.owned(), isNew ? clock.millisForDating() : 0));
    horizons.invalidateCursorsAfterRecovery();
    upgrade.restart();
    abortImports();
    endDeadMoves();
    Job started =
        new TaskQueue(clock.scheduler(), "store-janitor").newJob(options.pause(), this::run);
    idle = new IdlePause(database.residentChanges(), options.pause());
    task = started;
    started.start();
  }

  /**
   * Aborts the imports that ended together with the process that ran them. Imports of a move stay,
   * because the source of the move may go on with them.
   */
  private void abortImports() {
    StoreView view = new StoreView(database::get);
    for (Generation imported : generations(GenerationState.Status.IMPORTING)) {
      SlotState state = view.slot(imported.slot());
      if (state.role() != SlotRole.IMPORTING || state.generation() != imported.generation()) {
        submit(new ImportCommand.Abort(imported.slot(), imported.generation()));
      }
    }
  }

  private List<Generation> generations(GenerationState.Status status) {
    byte[] family = RowKeys.generations();
    return database.residentRows().tailMap(family).entrySet().stream()
        .filter(row -> row.getKey()[0] == family[0])
        .filter(row -> GenerationState.decode(row.getValue()).status() == status)
        .map(
            row -> new Generation(RowKeys.slotOf(row.getKey()), RowKeys.generationOf(row.getKey())))
        .toList();
  }

  /**
   * Stops the work when this copy loses the leadership, and waits for the command that the janitor
   * has in progress. That command ends soon, no matter how the leadership was lost.
   */
  @Override
  public void following() {
    lifecycleLock.run(this::stop);
  }

  private void stop() {
    if (task != null) {
      task.close();
      task = null;
      moves.clear();
      silence.clear();
    }
  }

  /**
   * Stops after the current step, and does not start again when the log leads later. Idempotent.
   */
  @Override
  public void close() {
    lifecycleLock.run(() -> {
      closed = true;
      stop();
    });
  }

  /** Looks for work now instead of at the next regular time. */
  public void wake() {
    Job running = task;
    if (running != null) {
      running.wake();
    }
  }

  /**
   * Asks the janitor to remove the values kept for undo that were deleted or replaced up to a time,
   * in milliseconds since 1970. Does not wait. See {@link Store#purgeUndoValues}.
   */
  public void purgeKeptValuesUpTo(long millis) {
    purgeKeptUpToMillis.accumulateAndGet(millis, Math::max);
    wake();
  }

  /** Whether kept values are being removed early to make room. */
  boolean isPurgingKeptValues() {
    return purgeKeptUpToMillis.get() != NEVER
        && !isClosed()
        && options.keepDeleted().get().isPresent();
  }

  public int pendingSweeps() {
    return pendingSweeps;
  }

  /** The number of blobs that are kept only for open exports. */
  public long pinnedBlobs() {
    return pinnedBlobs;
  }

  private boolean isClosed() {
    Job running = task;
    return running == null || running.isClosed();
  }

  private Duration run() {
    rules.catchUp();
    gaps.catchUp();
    correctDates();
    options.keepDeleted().get().ifPresent(this::purgeUndoValues);
    long now = log.commandIndex();
    if (now != idleAtCommandIndex) {
      removeExpiredAndDroppedData(now);
    }
    report();
    upgrade.run(this::isClosed);
    usage.run(this::isClosed);
    Job own = task;
    return now == idleAtCommandIndex && own != null ? idle.nextPause(own) : options.pause();
  }

  /**
   * Corrects the dates of records that were written while the clock was wrong. If that fails, the
   * rest of the janitor's work goes on.
   */
  private void correctDates() {
    try {
      CommandLog.await(clock.scheduler(), watch.checkForBackwardJump());
      new RedatingPass(database, log, clock, this::isClosed).run();
    } catch (KittenException e) {
      if (!e.getMessage().equals(lastFailure)) {
        LOGGER.warn("The history is corrected later: {}", e.getMessage());
      }
      lastFailure = e.getMessage();
    }
  }

  /**
   * Removes values kept for undo once their retention time is over, or earlier if the disk needs
   * room. Also removes old remembered results of requests.
   */
  private void purgeUndoValues(Duration retentionTime) {
    SlotSweep sweep = sweep();
    if (watch.mayEndRetentionPeriods()) {
      clock.millisForDeleting().ifPresent(now -> removeOldRecords(sweep, retentionTime, now));
    }
    long upTo = purgeKeptUpToMillis.get();
    if (upTo != NEVER) {
      LongSummaryStatistics sizes = new LongSummaryStatistics();
      try {
        sweep.purgeKeptValues(upTo, onKeptValuePurged.andThen(sizes));
      } finally {
        if (sizes.getCount() > 0) {
          LOGGER.warn(
              "Erased {} deleted or replaced objects ({} bytes) to make room",
              sizes.getCount(),
              sizes.getSum());
        }
        purgeKeptUpToMillis.compareAndSet(upTo, NEVER);
      }
    }
  }

  private void removeOldRecords(SlotSweep sweep, Duration retentionTime, long now) {
    if (Math.abs(now - lastOldRecordSearchMillis) >= OLD_RECORD_SEARCH_INTERVAL_MILLIS) {
      SkippedTime skipped = clock.skipped().get();
      removedUndoValues +=
          sweep.removeWrittenUpTo(Layer.KEPT, skipped.latestDateWithAge(retentionTime, now));
      removedUndoValues +=
          sweep.removeWrittenUpTo(
              Layer.HELD, clock.millisForReleasing().orElse(0) - retentionTime.toMillis());
      sweep.removeWrittenUpTo(
          Layer.ANSWERS, skipped.latestDateWithAge(RememberedRequest.RETENTION, now));
      sweep.removeOldMarks(skipped.latestDateWithAge(ChangeMark.LIFETIME, now));
      removedExpiredKeys += sweep.expireByVersion(now, skipped);
      lastOldRecordSearchMillis = now;
    }
  }

  /** Logs what was removed, at most once a minute, because keys may expire all the time. */
  private void report() {
    long now = clock.steady().getAsLong();
    if (removedExpiredKeys + removedUndoValues > 0 && now - reportedAt >= REPORT_PAUSE.toNanos()) {
      LOGGER.info(
          "Removed {} expired keys and {} values that were kept for undo",
          removedExpiredKeys,
          removedUndoValues);
      removedExpiredKeys = 0;
      removedUndoValues = 0;
      reportedAt = now;
    }
  }

  private SlotSweep sweep() {
    return new SlotSweep(database, log, clock.scheduler(), this::isClosed);
  }

  private void removeExpiredAndDroppedData(long now) {
    endDeadMoves();
    endSilentImports();
    if (!watch.mayBeAhead() && clock.steady().getAsLong() - nextExpiryNanos >= 0) {
      clock.millisForDeleting().ifPresent(this::removeExpiredKeys);
    }
    sweep().removeChangesOfEndedMoves();
    sweepGenerations();
    deleteBlobs();
    idleAtCommandIndex = hasNothingToDo() ? now : NEVER;
  }

  private void removeExpiredKeys(long nowMillis) {
    SlotSweep.ExpiredKeys keys = sweep().expire(nowMillis, clock.skipped().get());
    removedExpiredKeys += keys.removed();
    nextExpiryNanos = clock.steady().getAsLong() + keys.left() * PAUSE_PER_LEFT_KEY.toNanos();
  }

  /** Whether there will be nothing to do before the next command. */
  private boolean hasNothingToDo() {
    try (Cursor cursor = database.cursor()) {
      for (byte[] family : List.of(RowKeys.expiries(), RowKeys.changes(), RowKeys.deadBlobs())) {
        cursor.seek(family);
        if (cursor.nextWithin(family)) {
          return false;
        }
      }
    }
    return slots.overview().all().stream()
        .noneMatch(status -> status.role().isLeaving() || status.role() == SlotRole.IMPORTING);
  }

  /**
   * Abandons the outgoing moves that no thread of this process is running. Otherwise their slots
   * could refuse writes forever.
   */
  private void endDeadMoves() {
    for (SlotStatus status : slots.overview().all()) {
      if (status.role().isLeaving() && !moves.isLive(status.slot())) {
        abandon(new MoveOutCommand.Abandon(status.slot(), status.move()));
      }
    }
  }

  /**
   * Abandons the imports whose source is silent. That is safe at every step: a source keeps its
   * records until the slot is owned here, and takes the slot back if the import is gone.
   */
  private void endSilentImports() {
    List<SlotArrival> importing =
        slots.overview().all().stream()
            .filter(status -> status.role() == SlotRole.IMPORTING)
            .map(SlotStatus::arrival)
            .toList();
    for (SlotArrival arrival : silence.overdue(importing)) {
      LOGGER.info("The move of part {} to this disk ends: its source is silent", arrival.slot());
      abandon(new MoveInCommand.Abandon(arrival.slot(), arrival.epoch(), arrival.move()));
    }
  }

  private void abandon(Command<?> command) {
    try {
      submit(command);
    } catch (Refusal e) {
      // A conflict means that the move has ended meanwhile.
      if (e.code() != ErrorCode.CONFLICT) {
        throw e;
      }
    }
  }

  private void sweepGenerations() {
    List<Generation> dropped = generations(GenerationState.Status.DROPPED);
    pendingSweeps = dropped.size();
    for (Generation generation : dropped) {
      sweepWhatCanBeRead(generation);
    }
    pendingSweeps = 0;
  }

  /**
   * Sweeps a generation. If a row cannot be read, that row and those behind it stay, and the other
   * generations are still swept.
   */
  private void sweepWhatCanBeRead(Generation generation) {
    try {
      sweep(generation);
    } catch (KittenException e) {
      if (e.code() != ErrorCode.INTERNAL) {
        throw e;
      }
      if (unreadable.add(generation)) {
        LOGGER.error("Some deleted keys cannot be read, so their space is not freed", e);
      }
    }
  }

  private void sweep(Generation dropped) {
    RowWalk walk = new RowWalk(database, RowKeys.records(dropped.slot(), dropped.generation()));
    while (!walk.hasEnded() && !isClosed()) {
      List<KeyHash> batch = new ArrayList<>();
      walk.step(cursor -> batch.add(RowKeys.hashOf(cursor.key())));
      submit(new SweepCommand.Records(dropped.slot(), dropped.generation(), batch));
    }
    if (!isClosed()) {
      submit(new SweepCommand.Generation(dropped.slot(), dropped.generation()));
    }
  }

  private void deleteBlobs() {
    long pinned = 0;
    for (RowWalk walk = new RowWalk(database, RowKeys.deadBlobs());
        !walk.hasEnded() && !isClosed(); ) {
      List<BlobId> dead = new ArrayList<>();
      List<BlobId> needed = new ArrayList<>();
      walk.step(cursor ->
          (pins.allowsRemovalOf(Longs.fromByteArray(cursor.value())) ? dead : needed)
              .add(BlobId.of(RowKeys.withoutFamily(cursor.key()))));
      if (!dead.isEmpty()) {
        submit(new SweepCommand.Blobs(dead));
      }
      pinned += needed.size();
    }
    pinnedBlobs = pinned;
  }

  private <R> R submit(Command<R> command) {
    return log.submitAndWait(command);
  }
}
