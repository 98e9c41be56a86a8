package io.kittenfs.worker;

import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.log.CommitObserver;
import io.kittenfs.log.LocalLog;
import io.kittenfs.log.LogFactory;
import io.kittenfs.model.Group;
import io.kittenfs.store.BlobPeers;
import io.kittenfs.store.Store;
import io.kittenfs.store.StoreClock;
import io.kittenfs.store.StoreOptions;
import io.kittenfs.store.StoreRenewal;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.worker.groups.CopyOpener;
import io.kittenfs.worker.registration.WorkerClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Opens the stores of a worker.
 *
 * @param data the worker's directory
 * @param engine the implementation of LevelDB
 * @param settings the settings of the worker
 * @param usableBytes returns the free bytes on the disk
 * @param keepDeleted how long stores of cluster keys keep deleted and replaced values; null while
 *     it is unknown
 * @param commits counts the commits of the stores' logs
 */
record StoreOpener(
    Path data,
    Engine engine,
    WorkerSettings settings,
    WorkerClock clock,
    LongSupplier usableBytes,
    AtomicReference<Duration> keepDeleted,
    LogMetrics commits,
    Scheduler scheduler,
    RandomGenerator random)
    implements CopyOpener {
  /** Opens the store of node-local keys. */
  Store own() throws IOException {
    return open(data.resolve("own"), verified(StoreOptions.ownStore()), "own");
  }

  /** Opens this worker's store of a group's keys. */
  Store cluster(Group group) throws IOException {
    Path directory = data.resolve("cluster").resolve(Integer.toString(group.id()));
    return open(directory, ofCluster(), "cluster");
  }

  /**
   * Opens a copy of a replicated group. It refuses writes while this worker's clock is far ahead of
   * those of the others.
   */
  @Override
  public Store copy(Path directory, LogFactory logs, BlobPeers peers) throws IOException {
    return open(directory, ofCluster(), logs, clock::objection, peers);
  }

  private StoreOptions ofCluster() {
    return verified(StoreOptions.clusterStore())
        .keepingDeleted(() -> Optional.ofNullable(keepDeleted.get()));
  }

  private StoreOptions verified(StoreOptions options) {
    return options.verifying(settings.verifyRate());
  }

  @Override
  public StoreRenewal renewal(Path directory) {
    return new StoreRenewal(directory, engine, space(), clock, random);
  }

  private SpaceGuard space() {
    return new SpaceGuard(usableBytes, settings.minFree());
  }

  private Store open(Path directory, StoreOptions options, String log) throws IOException {
    CommitObserver observer = commits.of(log);
    LogFactory factory =
        (database, machine) ->
            new LocalLog(database, machine, settings.fsync(), log + "-log", scheduler, observer);
    return open(directory, options, factory, Optional::empty, BlobPeers.NONE);
  }

  private Store open(
      Path directory,
      StoreOptions options,
      LogFactory logs,
      Supplier<Optional<String>> objection,
      BlobPeers peers)
      throws IOException {
    StoreClock time = new StoreClock(clock, scheduler::nanoTime, objection, scheduler);
    return Store.open(directory, engine, options, logs, space(), time, random, peers);
  }
}
