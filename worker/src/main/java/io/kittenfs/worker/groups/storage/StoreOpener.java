package io.kittenfs.worker.groups.storage;

import io.kittenfs.files.Directories;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.log.CommitObserver;
import io.kittenfs.log.Fsync;
import io.kittenfs.log.LocalLog;
import io.kittenfs.log.LogFactory;
import io.kittenfs.model.history.CheckedTime;
import io.kittenfs.store.Store;
import io.kittenfs.store.blob.BlobPeers;
import io.kittenfs.store.runtime.ClusterBuckets;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.transfer.StoreResync;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.wire.UpgradeGate;
import io.kittenfs.worker.registration.CautiousClock;
import io.kittenfs.worker.registration.WorkerClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Opens the stores of a worker.
 *
 * @param data the worker's directory
 * @param engine the implementation of LevelDB
 * @param verifyRate the maximum bytes per second that each store reads to verify its data ({@link
 *     StoreOptions#verifyRate}); 0 for no verification
 * @param keepDeleted how long stores of cluster keys keep deleted and replaced values; empty while
 *     it is unknown
 * @param commits counts the commits of the stores' logs
 */
public record StoreOpener(
    Path data,
    Engine engine,
    Fsync fsync,
    long verifyRate,
    WorkerClock clock,
    CautiousClock cautious,
    SpaceGuard space,
    Supplier<Optional<Duration>> keepDeleted,
    ClusterBuckets buckets,
    UpgradeGate upgrade,
    LogMetrics commits,
    Scheduler scheduler,
    RandomGenerator random) {
  /** Opens the store of node-local keys. */
  public Store openNodeLocal() throws IOException {
    return open(data.resolve("own"), StoreOptions.ownStore(), "own");
  }

  /** The directory of a group's store. */
  public Path directoryOf(int group) {
    return data.resolve("cluster").resolve(Integer.toString(group));
  }

  /** Opens the store of this worker's solo group. */
  public Store openSolo(int group) throws IOException {
    return open(directoryOf(group), clusterStoreOptions(), "cluster");
  }

  /**
   * Opens a copy of a replicated group. It refuses writes while this worker's clock is far ahead of
   * those of the others.
   */
  Store openReplicated(int group, LogFactory logs, BlobPeers peers) throws IOException {
    return open(directoryOf(group), clusterStoreOptions(), logs, clock::whyWritesAreRefused, peers);
  }

  /**
   * The present time for stores, and how far it can be trusted. It expects a comparison with other
   * workers' clocks only if the worker has had a master, which shows in its knowing how long
   * deleted values are kept.
   */
  public CheckedTime time() {
    return clock.checked(keepDeleted.get().isPresent());
  }

  /** Starts the timer after which the stores use the clock although no master has compared it. */
  public Scheduler.Timer limitWaitForClock() {
    return scheduler.after(StoreClock.MAX_WAIT, clock::stopWaitingForComparison);
  }

  private StoreOptions clusterStoreOptions() {
    return StoreOptions.clusterStore()
        .withKeepDeleted(keepDeleted)
        .withBuckets(buckets)
        .withUpgrade(upgrade);
  }

  /** Replaces the database of a copy that is not open. */
  StoreResync resync(int group) {
    return new StoreResync(directoryOf(group), engine, space, clock, random, scheduler);
  }

  private Store open(Path directory, StoreOptions options, String logName) throws IOException {
    CommitObserver observer = commits.of(logName);
    LogFactory factory =
        (database, machine) ->
            new LocalLog(database, machine, fsync, logName + "-log", scheduler, observer);
    return open(directory, options, factory, Optional::empty, BlobPeers.NONE);
  }

  private Store open(
      Path directory,
      StoreOptions options,
      LogFactory logs,
      Supplier<Optional<String>> whyWritesAreRefused,
      BlobPeers peers)
      throws IOException {
    Directories.requireExisting(data);
    StoreClock time =
        new StoreClock(
            clock,
            this::time,
            clock.firstComparison(),
            scheduler::nanoTime,
            cautious::millis,
            cautious::trust,
            cautious::skipped,
            whyWritesAreRefused,
            scheduler);
    return Store.open(
        directory, engine, options.withVerifyRate(verifyRate), logs, space, time, random, peers);
  }
}
