package io.kittenfs.master;

import com.google.common.io.Closer;
import io.kittenfs.files.DirectoryLock;
import io.kittenfs.files.PrivateDirectory;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.http.server.Port;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.leveldb.FailoverDatabase;
import io.kittenfs.machine.Machine;
import io.kittenfs.master.events.EventHistory;
import io.kittenfs.master.events.StatsHistory;
import io.kittenfs.master.health.ConnectionFaults;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.master.node.MasterStore;
import io.kittenfs.master.registry.Registry;
import io.kittenfs.master.routes.MasterProxy;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.ThreadShare;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.wire.cluster.Traffic;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** The components of a master, wired together. */
final class MasterParts {
  private static final int MAX_CONCURRENT_CALLS = 32;
  private static final Duration HEALTH_DEADLINE = Duration.ofSeconds(5);

  /**
   * The interval at which the master tests its connection to each worker, as a multiple of the
   * pause of its background jobs. With the default pause, the interval is ten seconds.
   */
  private static final int PAUSES_BETWEEN_CONNECTION_CHECKS = 50;

  final MasterSettings settings;
  final InstantSource clock;
  final Machine machine;
  final Scheduler scheduler;
  final Optional<FailoverDatabase.DiskLocations> disks;
  final Port port;
  final NodeTls tls;
  final Engine engine;
  final NodeClient client;
  final Executor callExecutor;
  final EventHistory history;
  final StatsHistory statsHistory;
  final ConnectionFaults connectionFaults;
  final MasterNode node;
  final MasterProxy proxy;

  /**
   * Supplies the counts of the requests that this master has answered. Set when the HTTP routes are
   * created.
   */
  volatile Supplier<Traffic> traffic = () -> Traffic.NONE;

  /**
   * Binds the port and locks the data directory, but does not open the master's store.
   *
   * @param opened receives each resource that must be closed when the master stops
   */
  MasterParts(
      MasterSettings settings,
      InstantSource clock,
      Machine machine,
      Optional<FailoverDatabase.DiskLocations> disks,
      Closer opened)
      throws IOException {
    this.settings = settings;
    this.clock = clock;
    this.machine = machine;
    this.disks = disks;
    // The port is taken first, so that a node that cannot listen leaves no directory behind.
    port = opened.register(machine.listen(settings.http()));
    scheduler = machine.scheduler();
    tls = opened.register(new NodeTls(settings.http().tls(), scheduler));
    // Held as long as the process runs, also while the store is closed.
    opened.register(DirectoryLock.acquire(settings.data()));
    if (settings.http().secret().isPresent()) {
      PrivateDirectory.restrict(settings.data());
    }
    engine = machine.engine(settings.engine(), settings.data());
    client =
        opened.register(
            new NodeClient(
                this::cluster, settings.http().secret(), machine.connect(tls), scheduler));
    callExecutor = new ThreadShare(scheduler.threads("master-call"), MAX_CONCURRENT_CALLS);
    history = new EventHistory(clock);
    statsHistory = new StatsHistory(clock, () -> traffic.get());
    connectionFaults =
        new ConnectionFaults(
            worker -> client.askHealth(worker, HEALTH_DEADLINE),
            () -> tls.expiringSoon(clock.instant()),
            scheduler::nanoTime,
            settings.times().pause().multipliedBy(PAUSES_BETWEEN_CONNECTION_CHECKS));
    node = opened.register(new MasterNode(dependenciesOfStore()));
    proxy = new MasterProxy(node, client.http());
  }

  private Optional<UUID> cluster() {
    return node.self().cluster();
  }

  private MasterStore.Dependencies dependenciesOfStore() throws IOException {
    return new MasterStore.Dependencies(
        settings,
        disks.map(places -> FailoverDatabase.engine(engine, places, scheduler)).orElse(engine),
        disks.isPresent()
            ? new SpaceGuard(() -> Long.MAX_VALUE, 0)
            : SpaceGuard.of(settings.data(), Math.min(settings.minFree(), Registry.MIN_FREE_BYTES)),
        clock,
        machine::newUuid,
        history,
        statsHistory,
        settings.join().seedsFor(port.url()),
        client,
        () -> proxy.abortAll(),
        connectionFaults,
        scheduler);
  }

  /** The directory of this master, on the disk that has the registry now. */
  Path directory() {
    return disks.map(places -> places.current().getParent()).orElse(settings.data());
  }
}
