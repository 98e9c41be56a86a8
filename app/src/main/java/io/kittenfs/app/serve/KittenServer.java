package io.kittenfs.app.serve;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.io.Closer;
import io.kittenfs.app.disks.DiskSet;
import io.kittenfs.error.KittenException;
import io.kittenfs.leveldb.FailoverDatabase;
import io.kittenfs.master.MasterServer;
import io.kittenfs.master.standby.Role;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.DiskFault;
import io.kittenfs.worker.WorkerMachine;
import io.kittenfs.worker.WorkerServer;
import io.kittenfs.worker.WorkerSettings;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * One machine of a cluster: a master and workers in this process, each of which uses the stores of
 * all these workers directly. It prints nothing. One thread starts it, and any may close it.
 */
public final class KittenServer implements Closeable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /** The interval of polls that wait for other machines. */
  private static final Duration SLOW_POLL_INTERVAL = Duration.ofMillis(200);

  /**
   * How long the start must wait for the same reason before that reason is reported to the
   * listener.
   */
  private static final Duration WAIT_REPORT_DELAY = Duration.ofSeconds(5);

  private final ServerSettings settings;
  private final WorkerMachine machine;
  private final InstantSource clock;
  private final Listener listener;
  private final ServerWorkers workers;
  private final Closer masterCloser = Closer.create();
  private Optional<MasterServer> master = Optional.empty();

  /** Completes when the server is closed, or when a worker must stop. */
  private final CompletableFuture<Void> stopSignal = new CompletableFuture<>();

  /**
   * Receives the events of a server that should be shown to its operator, such as disk faults and
   * delays of the start.
   */
  public interface Listener {
    /** A master has refused the server's last worker for good. Called on any thread. */
    void mustStop(String reason);

    /** The worker with this directory does not run, but others do. Called on any thread. */
    default void goesOnWithout(Path worker, String reason) {}

    /**
     * The disk with this directory has another fault than before, or none. Called on any thread.
     */
    default void diskChanged(Path directory, Optional<DiskFault> fault) {}

    /**
     * Called when the server has not become ready for some seconds, always for the same reason,
     * which {@code obstacle} describes.
     */
    default void waits(String obstacle) {}

    /** The standby master cannot start; the workers go on without it. */
    default void hasNoStandby(KittenException cause) {}
  }

  /** A server that does not run yet. Close it also if its start fails. */
  public KittenServer(
      ServerSettings settings, WorkerMachine machine, InstantSource clock, Listener listener) {
    this.settings = settings;
    this.machine = machine;
    this.clock = clock;
    this.listener = listener;
    this.workers =
        new ServerWorkers(settings, machine, clock, listener, () -> stopSignal.complete(null));
  }

  /**
   * Starts a server on the real machine, and waits until it is ready.
   *
   * @throws IOException when a directory cannot be used, or a master refuses a worker
   * @throws KittenException when another process uses a directory or a port
   */
  public static KittenServer start(ServerSettings settings) throws IOException {
    CompletableFuture<String> refusal = new CompletableFuture<>();
    KittenServer server =
        new KittenServer(
            settings, WorkerMachine.ofSystem(), InstantSource.system(), refusal::complete);
    try {
      server.startNodes();
      if (!server.awaitReady()) {
        throw new IOException("This server must stop: " + refusal.join());
      }
      return server;
    } catch (IOException | RuntimeException e) {
      try (server) {
        throw e;
      }
    }
  }

  /** Starts the nodes, once. They then listen, but may not serve all keys yet. */
  public void startNodes() throws IOException {
    requireSupportedPeers();
    if (joinsAnotherMachine()) {
      // The workers start first, so that they keep their ports.
      startWorkers(settings.workers());
      startStandby();
      return;
    }
    MasterServer started = startMaster();
    if (settings.order() == ServerSettings.StartOrder.AFTER_FOUNDING
        && !await(() -> whyNotFounded(started.role()))) {
      return;
    }
    startWorkers(settings.workers().stream().map(it -> it.withFirstMaster(address())).toList());
  }

  /**
   * Checks the versions of the other nodes. Runs before the master starts, which could otherwise
   * take over from a master that is too old.
   */
  private void requireSupportedPeers() {
    boolean isNew = settings.workers().stream().noneMatch(this::hasJoined);
    for (WorkerSettings worker : settings.workers()) {
      try {
        if (workers.diskOf(worker).map(DiskSet.Disk::isUsable).orElse(true)
            && (isNew || hasJoined(worker))) {
          WorkerServer.requireSupportedPeers(worker, ServerWorkers.directory(worker), machine);
          return;
        }
      } catch (IOException e) {
        // Try the next worker. This one reports the error when it starts.
      }
    }
  }

  private boolean joinsAnotherMachine() {
    return settings.order() == ServerSettings.StartOrder.WORKERS_FIRST;
  }

  private static Optional<String> whyNotFounded(Role role) {
    return role.kind() == Role.Kind.STARTING ? Optional.of(role.reason()) : Optional.empty();
  }

  private MasterServer startMaster() throws IOException {
    MasterServer started =
        masterCloser.register(
            MasterServer.start(
                settings.master().orElseThrow(),
                clock,
                machine.base(),
                machine.local(),
                settings.disks().map(FailoverDatabase.DiskLocations.class::cast)));
    master = Optional.of(started);
    if (settings.disks().isPresent()) {
      settings.disks().get().saveHome();
    }
    return started;
  }

  private void startStandby() throws IOException {
    try {
      if (settings.master().isPresent()) {
        var _ = startMaster();
      }
    } catch (KittenException e) {
      listener.hasNoStandby(e);
    }
  }

  private void startWorkers(List<WorkerSettings> workersToStart) throws IOException {
    List<WorkerSettings> joined = workersToStart.stream().filter(this::hasJoined).toList();
    List<WorkerSettings> fresh =
        workersToStart.stream().filter(worker -> !joined.contains(worker)).toList();
    startAndAwaitOne(joined);
    if (joined.isEmpty() || fresh.isEmpty() || await(this::whyClusterIsUnknown)) {
      startAndAwaitOne(fresh);
    }
  }

  private void startAndAwaitOne(List<WorkerSettings> workersToStart) throws IOException {
    workers.start(workersToStart);
    if (await(workers::whyNoneRuns)) {
      workers.throwIfAllFailed();
    }
  }

  private boolean hasJoined(WorkerSettings worker) {
    if (settings.disks().isPresent()) {
      // Use the list of disks, because the worker's own disk may be missing, or hang.
      return workers.diskOf(worker).flatMap(DiskSet.Disk::workerIndex).isPresent();
    }
    try {
      return WorkerIdentity.hasJoined(ServerWorkers.directory(worker));
    } catch (IOException e) {
      // The identity file exists but cannot be read. The worker reports the error when it starts.
      return true;
    }
  }

  /**
   * Why the workers of new disks must wait; empty if they may start. A master that has lost its
   * data would found another cluster with such a worker.
   */
  private Optional<String> whyClusterIsUnknown() {
    return master
        .filter(running -> running.view().cluster() == null)
        .map(running -> "New disks wait until a disk with data has reported.");
  }

  /**
   * Waits until this server serves all keys and its copies take part or, if it joins another
   * machine, until it is accepted.
   *
   * @return false if the server was closed, or a worker must stop
   */
  public boolean awaitReady() {
    return await(joinsAnotherMachine() ? this::whyNotAccepted : this::whyNotReady);
  }

  private Optional<String> whyNotReady() {
    return master.orElseThrow().whyNotReady().or(workers::whyStarting);
  }

  private Optional<String> whyNotAccepted() {
    if (workers.running().stream().allMatch(worker -> worker.view().cluster() != null)) {
      return Optional.empty();
    }
    List<String> masters =
        settings.workers().get(0).masters().stream().map(NodeUrl::toString).toList();
    return Optional.of("Waiting for " + String.join(",", masters) + " to accept this machine.");
  }

  private boolean await(Supplier<Optional<String>> reasonToWait) {
    Duration pause =
        settings.workers().get(0).masters().isEmpty() ? POLL_INTERVAL : SLOW_POLL_INTERVAL;
    Multiset<String> polls = HashMultiset.create();
    while (!stopSignal.isDone()) {
      Optional<String> now = reasonToWait.get();
      if (now.isEmpty()) {
        break;
      }
      if (polls.add(now.get(), 1) == WAIT_REPORT_DELAY.dividedBy(pause)) {
        listener.waits(now.get());
      }
      var _ = machine.base().scheduler().awaitUninterruptibly(stopSignal, pause);
    }
    return !stopSignal.isDone();
  }

  /** The address for clients: that of the master, or else that of the first worker. */
  public NodeUrl address() {
    if (master.isEmpty()) {
      return workerAddresses().get(0);
    }
    NodeUrl listening = NodeUrl.parse(master.get().url());
    String host =
        settings.master().orElseThrow().join().advertise().map(NodeUrl::host).orElse("localhost");
    return new NodeUrl(listening.scheme(), host, listening.port());
  }

  /** Where other nodes reach its workers. */
  public List<NodeUrl> workerAddresses() {
    return workers.running().stream().map(worker -> NodeUrl.parse(worker.url())).toList();
  }

  /** The routes of its master and of its first worker, by the port at which they answer. */
  public Map<Integer, List<String>> routesByPort() {
    return Map.of(
        address().port(), master.orElseThrow().routes(),
        workerAddresses().get(0).port(), workers.running().get(0).routes());
  }

  /** Whether each disk that this server has or had is there, and has no known fault. */
  boolean hasAllDisks() {
    return settings.disks().map(DiskSet::isComplete).orElse(true);
  }

  /** The role of this server's master; empty if it runs none. */
  Optional<Role> role() {
    return master.map(MasterServer::role);
  }

  /** This server's view of its cluster. */
  ClusterView view() {
    return joinsAnotherMachine() ? workers.running().get(0).view() : master.orElseThrow().view();
  }

  /** Waits for the requests in flight, and frees all ports, directories and threads. Idempotent. */
  @Override
  public void close() throws IOException {
    stopSignal.complete(null);
    // The workers report their stop first, and close last: the master's requests use their stores.
    try (workers;
        masterCloser) {
      workers.deregister();
    } finally {
      machine.base().releaseThreads();
    }
  }
}
