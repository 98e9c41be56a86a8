package io.kittenfs.store;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Queues;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.Directories;
import io.kittenfs.files.IoAction;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.log.CommandLog;
import io.kittenfs.log.LogFactory;
import io.kittenfs.log.LogStatus;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.blob.BlobFiles;
import io.kittenfs.store.blob.BlobKeeper;
import io.kittenfs.store.blob.BlobPeers;
import io.kittenfs.store.blob.BlobReaper;
import io.kittenfs.store.blob.BlobScan;
import io.kittenfs.store.blob.PartAssembly;
import io.kittenfs.store.blob.StagedValues;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.command.CheckpointCommand;
import io.kittenfs.store.command.StoreStateMachine;
import io.kittenfs.store.database.Damage;
import io.kittenfs.store.database.ExportPins;
import io.kittenfs.store.database.OwnedSlots;
import io.kittenfs.store.database.PinnedCursor;
import io.kittenfs.store.database.SavedDeadBytes;
import io.kittenfs.store.database.SlotReader;
import io.kittenfs.store.database.SlotStatesCache;
import io.kittenfs.store.database.StoreDatabases;
import io.kittenfs.store.database.WatchedMachine;
import io.kittenfs.store.feed.Horizons;
import io.kittenfs.store.feed.QueuedEvents;
import io.kittenfs.store.feed.RecentChanges;
import io.kittenfs.store.feed.StoreFeed;
import io.kittenfs.store.legacy.LegacyTransaction;
import io.kittenfs.store.legacy.StoreUpgrade;
import io.kittenfs.store.maintenance.GapUpdates;
import io.kittenfs.store.maintenance.ImportSilence;
import io.kittenfs.store.maintenance.Janitor;
import io.kittenfs.store.maintenance.LiveMoves;
import io.kittenfs.store.maintenance.Reclaimer;
import io.kittenfs.store.maintenance.RuleUpdates;
import io.kittenfs.store.maintenance.StoreReserve;
import io.kittenfs.store.maintenance.UsageCount;
import io.kittenfs.store.maintenance.Verification;
import io.kittenfs.store.record.Checkpoint;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.runtime.ClockWatch;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.runtime.Submitter;
import io.kittenfs.store.runtime.Upkeep;
import io.kittenfs.store.transfer.IncomingMoves;
import io.kittenfs.store.transfer.OutgoingMoves;
import io.kittenfs.store.transfer.Slots;
import io.kittenfs.store.transfer.SnapshotInstall;
import io.kittenfs.store.transfer.StoreExport;
import io.kittenfs.tasks.Scheduler;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/**
 * The parts of an open {@link Store}. Creates them, starts their background work, and stops it.
 * Thread-safe.
 */
final class StoreParts implements Closeable {
  final Database database;
  final BlobReaper reaper;
  final SharedBlobs blobs;
  final BlobKeeper keeper;
  final Janitor janitor;
  final StoreView view;
  final StagedValues values;
  final Submitter submitter;
  final StoreReader reader;
  final StoreWriter writer;
  final Removals removals;
  final Restores restores;
  final UploadDigests uploads;
  final StoreFeed feed;
  final QueuedEvents events;
  final StoreBuckets buckets;
  private final UsageCount usage;
  private final RecentChanges recent;
  final SlotReader slotReader;
  final Slots slots;
  final CommandLog log;
  final Staleness staleness;
  final BlobPeers peers;
  final Damage damage;

  /** The last checkpoints since this copy was opened. */
  final Queue<Checkpoint> checkpoints = Queues.synchronizedQueue(EvictingQueue.create(4));

  final ExportPins pins = new ExportPins();
  final BlobFiles files;
  final RandomGenerator random;
  final Reclaimer reclaimer;
  private final StoreReserve reserve;
  final Verification verification;
  private final Scheduler scheduler;
  private final StoreDatabases databases;
  private final SpaceGuard space;

  /** Whether a snapshot is being installed. Files without a record may then be about to get one. */
  final AtomicBoolean isInstalling = new AtomicBoolean();

  /** The files of a store. */
  private record Files(StoreDatabases databases, Database database, BlobFiles blobs) {}

  private StoreParts(
      StoreOptions options,
      Files opened,
      LogFactory logs,
      SpaceGuard space,
      StoreClock clock,
      RandomGenerator random,
      BlobPeers peers)
      throws IOException {
    this.databases = opened.databases();
    this.files = opened.blobs();
    this.space = space;
    this.database = opened.database();
    InstantSource time = clock.source();
    this.scheduler = clock.scheduler();
    Upkeep upkeep = new Upkeep(scheduler, options.pause());
    this.peers = peers;
    this.random = random;
    this.damage = new Damage(peers.hasOthers(), databases);

    this.reaper =
        new BlobReaper(
            database, files, time, this::makeDurable, isInstalling::get, this::isCaughtUp, upkeep);
    this.values = newValues(options, time);

    BlobScan scan = new BlobScan(database, files);
    this.keeper = new BlobKeeper(peers, values.incoming(), reaper, scan, damage, time, upkeep);
    this.verification =
        new Verification(
            database, databases, files, keeper, damage, this::verifyUsage, clock, options);
    this.recent = new RecentChanges(database);
    this.log = openLog(logs);
    LiveMoves moves = new LiveMoves();
    ImportSilence silence = new ImportSilence(clock.steady());
    this.view = new StoreView(database::get);
    Horizons horizons = new Horizons(log, view, options, clock);
    this.feed = new StoreFeed(database, recent, horizons, !peers.hasOthers());
    this.events = new QueuedEvents(database, log, clock.scheduler(), !peers.hasOthers());
    this.slotReader = new SlotReader(database, view, options.slots());
    StoreUpgrade upgrade = new StoreUpgrade(database, log, space, options.upgrade());
    this.usage = new UsageCount(database, log, space);
    RuleUpdates rules = new RuleUpdates(database, log, options);
    GapUpdates gaps = new GapUpdates(database, log, options, clock);
    SlotStatesCache slotStates = new SlotStatesCache(options.slots());
    QuotaGuard quotas =
        new QuotaGuard(view, log, new OwnedSlots(slotReader), options, scheduler, random);
    this.buckets = new StoreBuckets(rules, gaps, quotas, slotStates);
    ClockWatch watch = new ClockWatch(view, log, options, clock, this::wakeJanitor);
    this.janitor =
        new Janitor(
            slotReader,
            options,
            log,
            pins,
            moves,
            silence,
            horizons,
            upgrade,
            usage,
            watch,
            space::reportKeptValueErased);
    this.reclaimer = new Reclaimer(database, space, damage, upkeep);
    this.reserve =
        new StoreReserve(database, log, janitor, reaper, reclaimer, peers, space, upkeep);
    this.staleness = new Staleness(log, peers, view, clock);

    this.submitter = new Submitter(watch);
    this.reader =
        new StoreReader(options.slots(), slotStates, database, view, keeper, watch, damage);
    this.blobs = newSharedBlobs();
    this.uploads = new UploadDigests(reader, scheduler);
    Commands commands = new Commands(options, view, reader, submitter, clock);
    this.writer = new StoreWriter(commands, values, space);
    this.removals = new Removals(commands, values, space, reclaimer);
    this.restores = new Restores(commands, writer, values, space);

    this.slots = newSlots(moves, silence, rules, gaps);
  }

  private StagedValues newValues(StoreOptions options, InstantSource time) {
    return new StagedValues(
        options.inlineMax(),
        files,
        ValueWriter.DiskSpace.of(space, scheduler),
        time,
        random,
        peers,
        scheduler);
  }

  private CommandLog openLog(LogFactory logs) throws IOException {
    return logs.open(
        database,
        new WatchedMachine(
            new StoreStateMachine(
                LegacyTransaction::begin,
                blob -> keeper.committed(BlobContent.of(blob)),
                reaper::remove,
                this::onCheckpointReached,
                recent),
            damage));
  }

  private SharedBlobs newSharedBlobs() {
    return new SharedBlobs(
        database,
        files,
        values,
        keeper,
        reaper,
        reader,
        new PartAssembly(files, values.incoming(), peers, reaper, scheduler));
  }

  private Slots newSlots(
      LiveMoves moves, ImportSilence silence, RuleUpdates rules, GapUpdates gaps) {
    return new Slots(
        database,
        slotReader,
        view,
        submitter,
        new OutgoingMoves(submitter, moves, this::export),
        new IncomingMoves(submitter, values, view, silence),
        rules,
        gaps);
  }

  /** As {@link Store#open}. */
  static StoreParts open(
      Path directory,
      Engine engine,
      StoreOptions options,
      LogFactory logs,
      SpaceGuard space,
      StoreClock clock,
      RandomGenerator random,
      BlobPeers peers)
      throws IOException {
    Directories.create(directory);
    BlobFiles files = new BlobFiles(directory.resolve("blobs"));
    files.open();
    StoreDatabases databases = new StoreDatabases(directory, engine);
    Database database = databases.openLive();
    boolean knowsDeadBytes = new SavedDeadBytes(databases, database).load();
    StoreParts parts;
    try {
      parts =
          new StoreParts(
              options, new Files(databases, database, files), logs, space, clock, random, peers);
    } catch (IOException | RuntimeException e) {
      database.close();
      throw e;
    }
    try {
      parts.log.onLeadership(parts.janitor);
    } catch (RuntimeException e) {
      parts.log.close();
      database.close();
      throw e;
    }
    parts.reaper.start();
    parts.keeper.start();
    parts.verification.start();
    parts.reclaimer.start(knowsDeadBytes);
    parts.reserve.start();
    return parts;
  }

  /** As {@link CommandLog#makeDurable}. A method, because the reaper is created before the log. */
  void makeDurable() {
    log.makeDurable();
  }

  private void wakeJanitor() {
    janitor.wake();
  }

  private void verifyUsage() {
    usage.verify(damage);
  }

  private void onCheckpointReached(CheckpointCommand command, Checkpoint answer) {
    checkpoints.add(answer);
    if (command.verify()) {
      verification.requestFullVerification();
    }
  }

  /** As {@link Store#export}. */
  StoreExport export(int slot) {
    return PinnedCursor.open(database, pins, view -> new StoreExport(view, keeper, slot));
  }

  /** As {@link Store#startInstall}. */
  SnapshotInstall startInstall() {
    if (!isInstalling.compareAndSet(false, true)) {
      throw new KittenException(
          ErrorCode.CONFLICT, "This copy is already being replaced. Wait until that is done.");
    }
    return new SnapshotInstall(
        databases, files, space, values.incoming(), this::switchTo, () -> isInstalling.set(false));
  }

  /** Switches to the database of another copy, and drops what was known about the old one. */
  private void switchTo(StoreDatabases.NextDatabase next, IoAction check) throws IOException {
    reaper.whileRemovingNone(() -> {
      check.run();
      databases.switchTo(next, database);
      recent.restart();
      damage.forget();
      checkpoints.clear();
      keeper.rescan();
    });
  }

  /** Whether this copy has every record that any copy had acknowledged when this was called. */
  private boolean isCaughtUp() {
    if (!peers.hasOthers()) {
      return true;
    }
    try {
      if (log.status().role() == LogStatus.Role.LEADER) {
        log.awaitReadable();
        return true;
      }
      long acknowledged = CommandLog.await(scheduler, peers.commandsAtLeader());
      return log.commandIndex() >= acknowledged;
    } catch (KittenException e) {
      return false;
    }
  }

  /** Waits for running calls, then closes all parts. Idempotent. */
  @Override
  public void close() throws IOException {
    Closeable deadBytes = new SavedDeadBytes(databases, database)::save;
    try (database;
        deadBytes;
        log;
        reaper;
        keeper;
        verification;
        reclaimer;
        reserve;
        uploads) {
      janitor.close();
    }
  }
}
