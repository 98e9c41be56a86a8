package io.kittenfs.master;

import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.log.Fsync;
import io.kittenfs.log.LocalLog;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.membership.Liveness;
import io.kittenfs.master.membership.MasterTimes;
import io.kittenfs.master.membership.MemberDirectory;
import io.kittenfs.master.membership.Registrar;
import io.kittenfs.master.membership.StatsPersister;
import io.kittenfs.master.rebalance.MemberPlan;
import io.kittenfs.master.rebalance.Orders;
import io.kittenfs.master.rebalance.RebalanceRules;
import io.kittenfs.master.rebalance.Rebalancer;
import io.kittenfs.master.registry.Registry;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.registry.RegistryStateMachine;
import io.kittenfs.master.registry.SavedFigures;
import io.kittenfs.master.registry.SetReplicas;
import io.kittenfs.model.NodeAddress;
import io.kittenfs.wire.ClusterView;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The master's open store: database, log, registry, and the timer that saves the workers' figures
 * and plans the moves of slots.
 */
final class MasterStore implements Closeable {
  private static final Logger LOGGER = LoggerFactory.getLogger(MasterStore.class);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  private final Database database;
  private final LocalLog log;
  private final Registry registry;
  private final MemberDirectory directory;
  private final StatsPersister persister;
  private final Registrar registrar;
  private final HeartbeatHandler heartbeats;
  private final Rebalancer rebalancer;
  private final ClusterEvents events;
  private final ConnectionFaults connections;
  private final ScheduledThreadPoolExecutor timer;
  private final Rhythm rhythm;
  private final OptionalInt askedCopies;
  private boolean toldOfCopies;

  /** The next scheduled step; null before the first. Guarded by the timer. */
  private ScheduledFuture<?> next;

  private MasterStore(Dependencies parts, Database database, LocalLog log) {
    this.database = database;
    this.log = log;
    this.connections = parts.connections();
    this.rhythm = new Rhythm(parts.times().pause());
    this.timer =
        new ScheduledThreadPoolExecutor(
            1,
            task -> {
              Thread thread = new Thread(task, "master-timer");
              thread.setDaemon(true);
              return thread;
            });
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    registry = new Registry(database, log, parts.space(), this::stepSoon);
    Map<Integer, SavedFigures> saved = registry.savedFigures();
    Liveness liveness = new Liveness(parts.clock(), saved);
    directory = new MemberDirectory(registry, liveness, parts.newUuid());
    persister = new StatsPersister(parts.clock(), registry, directory, saved);
    registrar =
        new Registrar(
            registry,
            directory,
            persister,
            parts.clock(),
            parts.times().grace(),
            parts.newCluster(),
            parts.newUuid());
    Orders orders = new Orders(registry, liveness);
    MemberPlan members = new MemberPlan(parts.clock(), parts.replaceAfter(), parts.autoRebalance());
    heartbeats =
        new HeartbeatHandler(
            registry,
            directory,
            registrar,
            orders,
            members,
            new HeartbeatHandler.Settings(parts.keepDeleted(), parts.clock(), System::nanoTime));
    rebalancer =
        new Rebalancer(
            registry,
            directory,
            registrar,
            orders,
            members,
            new Rebalancer.Settings(
                parts.clock(),
                new RebalanceRules(parts.autoRebalance(), parts.maxGroups(), parts.times()),
                parts.requestHeartbeat(),
                parts.newUuid()));
    askedCopies = parts.replicas();
    beginWithCopies();
    events = new ClusterEvents(overview(), parts.history());
    stepAfter(rhythm.lively());
  }

  /**
   * The dependencies of a store; the same each time it is opened.
   *
   * @param directory the master's data directory
   * @param engine the LevelDB engine
   * @param fsync when changes become durable
   * @param space refuses changes while the disk is nearly full
   * @param clock the wall clock, which decides when a worker is down
   * @param times how long it waits for workers to report or join
   * @param newCluster whether an empty registry means that the cluster never had a worker, so that
   *     new workers are registered at once
   * @param newUuid creates the ids of clusters and replicated groups
   * @param autoRebalance whether slots move automatically when the workers change
   * @param replaceAfter how long a member of a replicated group may be silent before it is replaced
   * @param replicas how many copies of each value a new cluster keeps; empty for the default
   * @param maxGroups the most replicated groups to create
   * @param keepDeleted how long deleted and replaced values are kept
   * @param history stores the events of the cluster
   * @param requestHeartbeat asks a worker for a heartbeat now, without waiting
   * @param connections finds workers to which nobody can connect
   */
  record Dependencies(
      Path directory,
      Engine engine,
      Fsync fsync,
      SpaceGuard space,
      InstantSource clock,
      MasterTimes times,
      boolean newCluster,
      Supplier<UUID> newUuid,
      boolean autoRebalance,
      Duration replaceAfter,
      OptionalInt replicas,
      int maxGroups,
      Duration keepDeleted,
      EventHistory history,
      Consumer<NodeAddress> requestHeartbeat,
      ConnectionFaults connections) {}

  /**
   * Opens the store.
   *
   * @throws IOException when the directory cannot be used
   * @throws KittenException UNAVAILABLE when another process has it open
   */
  static MasterStore open(Dependencies parts) throws IOException {
    Database database =
        Registry.openDatabase(parts.directory().resolve("registry"), parts.engine());
    try {
      LocalLog log =
          new LocalLog(database, new RegistryStateMachine(), parts.fsync(), "master-log");
      return new MasterStore(parts, database, log);
    } catch (RuntimeException e) {
      database.close();
      throw e;
    }
  }

  Registry registry() {
    return registry;
  }

  /** The current facts. */
  ClusterFacts facts() {
    return directory.facts();
  }

  MemberDirectory directory() {
    return directory;
  }

  Registrar registrar() {
    return registrar;
  }

  HeartbeatHandler heartbeats() {
    return heartbeats;
  }

  Rebalancer rebalancer() {
    return rebalancer;
  }

  ClusterEvents events() {
    return events;
  }

  /** Bytes that the store occupies on the disk. */
  long diskBytes() {
    return database.diskBytes();
  }

  private void beginWithCopies() {
    RegistrySnapshot now = registry.snapshot();
    boolean isNew = now.view().cluster() == null;
    if (isNew && askedCopies.isPresent() && askedCopies.getAsInt() != now.view().copies()) {
      registry.change(new SetReplicas(askedCopies.getAsInt()));
    }
    warnOfCopies();
  }

  /**
   * Also called later, because a master without state learns the number of copies from its workers.
   */
  private void warnOfCopies() {
    ClusterView view = registry.snapshot().view();
    boolean differs = askedCopies.isPresent() && askedCopies.getAsInt() != view.copies();
    if (differs && view.cluster() != null && !toldOfCopies) {
      toldOfCopies = true;
      LOGGER.warn(
          "--replicas {} is ignored: it is for new clusters, and this one keeps {} of each value."
              + " Change that with PUT /replicas?n={}",
          askedCopies.getAsInt(),
          view.copies() == 1 ? "one copy" : view.copies() + " copies",
          askedCopies.getAsInt());
    }
  }

  private void stepAfter(Duration pause) {
    synchronized (timer) {
      if (!timer.isShutdown()) {
        next = timer.schedule(this::step, pause.toMillis(), TimeUnit.MILLISECONDS);
      }
    }
  }

  /** Called after each change of the registry. Shortens a long pause before the next step. */
  private void stepSoon() {
    synchronized (timer) {
      boolean isFar =
          next != null && next.getDelay(TimeUnit.MILLISECONDS) > rhythm.lively().toMillis();
      if (isFar && next.cancel(false)) {
        stepAfter(rhythm.lively());
      }
    }
  }

  private void saveFigures() {
    try {
      persister.save(false);
    } catch (RuntimeException | Error e) {
      // Errors too: the rest of the step must run anyway.
      LOGGER.warn("The workers' figures could not be saved; trying again", e);
    }
  }

  /** The current problems of the cluster, the worst first. */
  List<ClusterProblems.Found> problems() {
    return ClusterProblems.of(directory.consistentFacts(), connections);
  }

  /** A short status of the open store. */
  MasterStatus status() {
    ClusterFacts now = directory.consistentFacts();
    return MasterStatus.of(now, ClusterProblems.of(now, connections));
  }

  private ClusterOverview overview() {
    // Not facts(): in the middle of a clear all workers would seem to be removed.
    return ClusterOverview.of(directory.consistentFacts(), rebalancer.moved());
  }

  private static boolean isBusy(RegistrySnapshot now) {
    return now.rebalance().isRunning()
        || !now.slots().isComplete()
        || now.view().groups().stream().anyMatch(group -> group.change() != null);
  }

  private void step() {
    saveFigures();
    try {
      warnOfCopies();
      rebalancer.step();
      events.observe(overview());
      connections.look(facts());
    } catch (RuntimeException | Error e) {
      // Errors too: otherwise no further step would be scheduled.
      LOGGER.warn("The check of slots and groups failed; trying again", e);
    }
    synchronized (timer) {
      // Under one lock: a change of the registry after this snapshot finds the new pause, and
      // shortens it.
      stepAfter(rhythm.pause(registry.snapshot(), MasterStore::isBusy));
    }
  }

  /**
   * Saves the latest figures, then closes. The caller ensures that the store is no longer in use.
   */
  @Override
  public void close() throws IOException {
    try (database;
        log) {
      endTimer();
      saveLastFigures();
    }
  }

  private void saveLastFigures() {
    try {
      events.observe(overview());
      persister.save(true);
    } catch (RuntimeException e) {
      LOGGER.warn("The workers' last figures could not be saved", e);
    }
  }

  private void endTimer() {
    synchronized (timer) {
      timer.shutdown();
    }
    // A running step may use the log, which is closed next. An interrupt could break off a write.
    if (!Uninterruptibles.awaitTerminationUninterruptibly(timer, CLOSE_TIMEOUT)) {
      LOGGER.warn("The master's timer does not stop; closing the store anyway");
    }
  }
}
