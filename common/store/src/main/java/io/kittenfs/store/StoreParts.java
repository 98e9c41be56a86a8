package io.kittenfs.store;

import io.kittenfs.error.KittenException;
import io.kittenfs.files.Directories;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.log.CommandLog;
import io.kittenfs.log.LogFactory;
import io.kittenfs.log.LogStatus;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.blob.BlobFiles;
import io.kittenfs.store.command.CheckpointCommand;
import io.kittenfs.store.command.StoreStateMachine;
import io.kittenfs.store.record.Checkpoint;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.tasks.Scheduler;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/**
 * The parts of an open {@link Store}. Creates them, starts their background work, and stops it.
 * Thread-safe.
 */
final class StoreParts implements Closeable {
  final Database database;
  final BlobReaper reaper;
  final BlobReceiver receiver;
  final SharedBlobs blobs;
  final BlobKeeper keeper;
  final Janitor janitor;
  final StoreView view;
  final PinnedViews views;
  final StagedValues values;
  final Submitter submitter;
  final StoreReader reader;
  final StoreWriter writer;
  final NonBlockingStore nonBlocking;
  final SlotReader slotReader;
  final Slots slots;
  final Installs installs;
  final CommandLog log;
  final Staleness staleness;
  final BlobPeers peers;
  final Damage damage;
  final RecentCheckpoints checkpoints = new RecentCheckpoints();
  final RandomGenerator random;
  private final Verification verification;
  private final Scheduler scheduler;

  /** The files of a store. */
  private record Files(StoreDatabases databases, Database database, BlobFiles blobs) {}

  private StoreParts(
      StoreOptions options,
      Files opened,
      LogFactory logs,
      SpaceGuard space,
      StoreClock clock,
      RandomGenerator random,
      BlobPeers peers) {
    StoreDatabases databases = opened.databases();
    BlobFiles files = opened.blobs();
    this.database = opened.database();
    InstantSource time = clock.source();
    this.scheduler = clock.scheduler();
    Upkeep upkeep = new Upkeep(scheduler, options.pause());
    this.peers = peers;
    this.random = random;
    this.damage = new Damage(peers.hasOthers());
    this.installs = new Installs(databases, database, files, space, this::forget);
    this.reaper =
        new BlobReaper(
            database, files, time, this::makeDurable, installs::isOpen, this::isCaughtUp, upkeep);
    this.values = new StagedValues(options.inlineMax(), files, space, time, random, peers);
    this.receiver = new BlobReceiver(files, values);
    this.keeper =
        new BlobKeeper(
            peers, receiver, reaper, new BlobScan(database, files), damage, time, upkeep);
    this.verification =
        new Verification(database, databases::liveTables, files, keeper, damage, clock, options);
    this.log =
        logs.open(
            database,
            new WatchedMachine(
                new StoreStateMachine(
                    blob -> keeper.committed(BlobContent.of(blob)), reaper::remove, this::reached),
                damage));
    ExportPins pins = new ExportPins();
    LiveMoves moves = new LiveMoves();
    this.view = new StoreView(database::get);
    this.slotReader = new SlotReader(database, view, options.slots());
    this.janitor = new Janitor(slotReader, options, log, pins, moves, clock, space);
    this.staleness = new Staleness(log, peers, view, clock);
    this.views = new PinnedViews(database, files, keeper, pins);
    this.submitter = new Submitter(log, clock, janitor);
    this.reader = new StoreReader(options.slots(), database, view, keeper, log, clock, damage);
    this.blobs = new SharedBlobs(database, files, receiver, reaper, reader);
    this.writer = new StoreWriter(options, view, reader, values, submitter);
    this.nonBlocking = new NonBlockingStore(reader, writer, values, new QuickReads(clock.steady()));

    this.slots =
        new Slots(
            database,
            slotReader,
            view,
            submitter,
            new OutgoingMoves(submitter, moves, views),
            new IncomingMoves(submitter, values, view));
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
    StoreParts parts;
    try {
      parts =
          new StoreParts(
              options, new Files(databases, database, files), logs, space, clock, random, peers);
    } catch (RuntimeException e) {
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
    return parts;
  }

  /** As {@link CommandLog#makeDurable}. A method, because the reaper is created before the log. */
  void makeDurable() {
    log.makeDurable();
  }

  private void reached(CheckpointCommand command, Checkpoint answer) {
    checkpoints.add(answer);
    if (command.verify()) {
      verification.begin();
    }
  }

  /** Drops what was known about the database after it was replaced with that of another copy. */
  private void forget() {
    damage.forget();
    checkpoints.forget();
    keeper.lookAgain();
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
    } catch (KittenException nobodyKnows) {
      return false;
    }
  }

  /** Waits for running calls, then closes all parts. Idempotent. */
  @Override
  public void close() throws IOException {
    try (database;
        log;
        reaper;
        keeper;
        verification) {
      janitor.close();
    }
  }
}
