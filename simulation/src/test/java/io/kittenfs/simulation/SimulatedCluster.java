package io.kittenfs.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Joiner;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.app.serve.KittenServer;
import io.kittenfs.app.serve.ServerSettings;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.http.settings.HttpSettings;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.log.Fsync;
import io.kittenfs.machine.Machine;
import io.kittenfs.master.MasterServer;
import io.kittenfs.master.health.BackupReports;
import io.kittenfs.master.membership.MasterTimes;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.master.standby.JoinSettings;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.raft.FakeLibrary;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.wire.cluster.DiskFault;
import io.kittenfs.worker.WorkerMachine;
import io.kittenfs.worker.WorkerSettings;
import io.kittenfs.worker.WorkerSupervisor;
import io.kittenfs.worker.moves.MoveStep;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Masters and their workers on simulated hosts, with a secret and the default settings. */
public final class SimulatedCluster {
  /** So short that members are replaced during faults. */
  private static final Duration REPLACE_AFTER = Duration.ofSeconds(12);

  private static final Duration TIMEOUT = Duration.ofMinutes(12);

  private final Simulator simulator;
  private final Path directory;
  private final Path secret;
  private final int copies;
  private final int maxGroups;
  private final SimulatedNetwork network;
  private final FakeLibrary consensus;
  private final Host users;
  private final SimulatedClient client;
  private final boolean hasStandbys;
  private final boolean runsServers;
  private final List<Host> masters = new ArrayList<>();

  /** Workers that a master is expected to refuse, and those that it has refused. */
  private final Map<Host, CompletableFuture<String>> refusals = new HashMap<>();

  private final List<Host> workers = new ArrayList<>();

  /** The settings of the masters that do not have the usual ones. */
  private final Map<Host, HttpSettings> changedSettings = new HashMap<>();

  private BackupReports backups = BackupReports.NONE;

  /** What each worker reports of further disks of its process. */
  private List<DiskFault> furtherFaults = List.of();

  private BiConsumer<MoveStep, Scheduler> moves = (step, scheduler) -> {};
  private int disks;

  /**
   * Starts a master without workers.
   *
   * @param directory for the files of all hosts
   * @param copies of each value
   * @param hasStandbys whether there are three masters instead, on the machines of the first
   *     workers
   * @param runsServers whether each master starts with one of the first workers, in one {@link
   *     KittenServer}
   */
  SimulatedCluster(
      Simulator simulator,
      Path directory,
      int copies,
      int maxGroups,
      boolean hasStandbys,
      boolean runsServers)
      throws IOException {
    this.maxGroups = maxGroups;
    this.hasStandbys = hasStandbys;
    this.runsServers = runsServers;
    this.simulator = simulator;
    this.directory = directory;
    // Only its owner can read a temporary file.
    this.secret =
        Files.writeString(Files.createTempFile(directory, "secret", ""), GuardedRoutes.SECRET);
    this.copies = copies;
    this.network = new SimulatedNetwork(simulator);
    this.consensus = new FakeLibrary(simulator.random());
    this.users =
        new Host(
            "test",
            new NodeUrl("127.0.0.1", 2000),
            network,
            emptyDisk(),
            (host, machine) -> () -> {});
    users.start();
    this.client = new SimulatedClient(users.machine());
    for (int i = 0; i < (hasStandbys ? 3 : 1); i++) {
      masters.add(
          new Host(
              hasStandbys ? "master-" + (i + 1) : "master",
              url(i, 3000 - i),
              network,
              emptyDisk(),
              this::startMaster));
    }
    if (!runsServers) {
      masters.forEach(Host::start);
    }
  }

  private NodeUrl url(int machine, int port) {
    return new NodeUrl("127.0.0." + (hasStandbys ? machine + 1 : 1), port);
  }

  private List<NodeUrl> urlsOfMasters() {
    return masters.stream().map(Host::url).toList();
  }

  SimulatedDisk emptyDisk() {
    return new SimulatedDisk(directory.resolve("disk-" + disks++));
  }

  private static HttpSettings http(Host host) {
    return new HttpSettings(host.url().host(), host.url().port(), Set.of())
        .withSecret(Optional.of(GuardedRoutes.CLUSTER));
  }

  private HttpSettings httpOfMaster(Host host) {
    return changedSettings.getOrDefault(host, http(host).withS3(SimulatedReceiver.SETTINGS));
  }

  /** Restarts a master with other settings. */
  void reconfigure(Host master, UnaryOperator<HttpSettings> change) {
    stop(master);
    changedSettings.put(master, change.apply(httpOfMaster(master)));
    master.start();
  }

  /** Restarts the first master as that of a server which makes backups. */
  void reportBackups(BackupReports reports) {
    stop(master());
    backups = reports;
    master().start();
  }

  /** Lets the workers report a fault of a further disk, since a simulated process has only one. */
  void reportFurtherDisk(DiskFault fault) {
    furtherFaults = List.of(fault);
  }

  private MasterSettings masterSettings(Host host) {
    return new MasterSettings(
        httpOfMaster(host),
        host.disk().data(),
        EngineChoice.AUTO,
        Fsync.ALWAYS,
        0,
        MasterTimes.DEFAULT,
        false,
        true,
        REPLACE_AFTER,
        OptionalInt.of(copies),
        maxGroups,
        MasterSettings.KEEP_DELETED,
        new JoinSettings(Optional.of(host.url()), hasStandbys ? urlsOfMasters() : List.of()),
        backups);
  }

  private WorkerSettings workerSettings(Host host, Map<String, String> variables) {
    return io.kittenfs.worker.Main.settings(
        variables,
        "--cluster-secret-file=" + secret,
        "--port=" + host.url().port(),
        "--raft-port=" + host.raftPort(),
        "--host=" + host.url().host(),
        "--master=" + Joiner.on(',').join(urlsOfMasters()),
        "--min-free=" + SimulatedDisk.MIN_FREE,
        "--data=" + host.disk().data());
  }

  /** Passes each step of each move to an observer, which may delay it on its worker's scheduler. */
  void observeMoves(BiConsumer<MoveStep, Scheduler> observer) {
    moves = observer;
  }

  private WorkerMachine workerMachine(Host host, Machine machine) {
    SimulatedDisk disk = host.disk();
    LocalWorkers local = new LocalWorkers();
    local.addDisks(() -> furtherFaults);
    return new WorkerMachine(
        machine,
        (settings, addresses, scheduler) ->
            consensus.listen(
                settings,
                addresses,
                scheduler,
                (port, arrival) -> {
                  if (((SimulatedProcess) scheduler).isAlive()) {
                    network.sendOnce(host, port, arrival);
                  }
                }),
        disk,
        (step, slot) -> moves.accept(step, machine.scheduler()),
        local);
  }

  private Closeable startMaster(Host host, Machine machine) throws IOException {
    return MasterServer.start(masterSettings(host), host.clock(), machine, new LocalWorkers());
  }

  private Closeable startWorker(Host host, Machine machine, Map<String, String> variables)
      throws IOException {
    WorkerSupervisor worker =
        new WorkerSupervisor(
            workerSettings(host, variables),
            Optional.empty(),
            host.clock(),
            workerMachine(host, machine),
            reason -> refused(host, reason));
    worker.start(/* checksPeerReleases= */ true);
    return worker;
  }

  private Closeable startServer(
      Host master, Host worker, Machine machine, Map<String, String> variables) throws IOException {
    boolean founds = hasStandbys && !WorkerIdentity.hasJoined(worker.disk().data());
    KittenServer server =
        new KittenServer(
            new ServerSettings(
                founds
                    ? ServerSettings.StartOrder.AFTER_FOUNDING
                    : ServerSettings.StartOrder.MASTER_FIRST,
                Optional.of(masterSettings(master)),
                List.of(workerSettings(worker, variables))),
            workerMachine(worker, machine),
            worker.clock(),
            reason -> refused(worker, reason));
    server.startNodes();
    return server;
  }

  private void refused(Host worker, String reason) {
    Optional.ofNullable(refusals.remove(worker))
        .ifPresentOrElse(
            expected -> expected.complete(reason),
            () -> simulator.fail(new AssertionError(worker + " must stop: " + reason)));
  }

  /** Completes with the reason when a master tells this worker to stop. */
  CompletableFuture<String> expectRefusal(Host worker) {
    return refusals.computeIfAbsent(worker, first -> new CompletableFuture<>());
  }

  /** Starts a worker with an empty disk. */
  @CanIgnoreReturnValue
  Host addWorker() {
    return addWorker(Map.of());
  }

  /** The same with these variables. */
  @CanIgnoreReturnValue
  Host addWorker(Map<String, String> variables) {
    return addWorker(variables, emptyDisk());
  }

  /** The same on this disk. */
  Host addWorker(Map<String, String> variables, SimulatedDisk disk) {
    int number = workers.size();
    Host worker =
        new Host(
            "host-" + (number + 1),
            url(number, 3001 + number),
            network,
            disk,
            (host, machine) -> startWorker(host, machine, variables));
    workers.add(worker);
    if (runsServers && number < masters.size()) {
      Host master = masters.get(number);
      master.shareProcess(
          worker, (host, machine) -> startServer(master, worker, machine, variables));
    }
    worker.start();
    return worker;
  }

  /** Ends the process of a host at once. */
  void crash(Host host, boolean losesPower) {
    note(host + (losesPower ? " loses its power" : " is killed"));
    host.crash(losesPower, users.process());
    if (losesPower) {
      host.sharing().forEach(node -> consensus.losePower(node.raftPort()));
    }
  }

  /** Stops the node of a host in an orderly way, and waits for its end. */
  void stop(Host host) {
    note(host + " is stopped");
    host.stop(users.process());
  }

  /**
   * Takes a snapshot of a running worker's disk.
   *
   * @return puts it back; run it while the worker is stopped
   */
  Runnable snapshot(int worker) {
    SimulatedDisk saved = emptyDisk();
    workers.get(worker).disk().copyTo(saved);
    Runnable logs = consensus.snapshot(worker);
    return () -> {
      note("the snapshot of " + workers.get(worker) + " is put back");
      workers.get(worker).replaceDisk(saved);
      logs.run();
    };
  }

  /** Cuts a host off from the other nodes. Clients still reach it. */
  void isolate(Host host, Duration length) {
    note(host + " is cut off for " + length.toMillis() + " ms");
    nodes().stream()
        .filter(other -> !other.equals(host))
        .forEach(other -> network.partition(host, other, length));
  }

  /** Lets each sync of the logs that a worker leads take longer than a write waits. */
  void stallLogs(Host worker, Duration length) {
    note("the logs of " + worker + " stall for " + length.toMillis() + " ms");
    consensus.delaySyncs(worker.raftPort(), Duration.ofSeconds(8));
    test().after(length, () -> consensus.delaySyncs(worker.raftPort(), Duration.ZERO));
  }

  /** Lets the disk of a running worker go bad for a time. */
  void breakDisk(Host worker, SimulatedDisk.Fault fault, Duration length) {
    note("the disk of %s is %s for %d ms".formatted(worker, fault, length.toMillis()));
    simulator
        .journal()
        .allowErrors(
            worker + ": ERROR",
            "The database failed",
            "could not write the object",
            "file cannot be read");
    worker.disk().cause(fault);
    if (fault == SimulatedDisk.Fault.FROZEN) {
      stallLogs(worker, length);
    }
    test().after(length, worker.disk()::repair);
    client.countBadDisks(1);
    test().after(length.plusSeconds(10), () -> client.countBadDisks(-1));
  }

  /** Adds a line to the journal. */
  void note(String what) {
    simulator.journal().add("test", what);
  }

  Simulator simulator() {
    return simulator;
  }

  SimulatedNetwork network() {
    return network;
  }

  /** The process of the test. */
  SimulatedProcess test() {
    return users.process();
  }

  /** The clock of the users, which no fault changes. */
  InstantSource clock() {
    return users.clock();
  }

  SimulatedClient client() {
    return client;
  }

  /** The first master, which forwards requests if it does not act. */
  Host master() {
    return masters.get(0);
  }

  List<Host> masters() {
    return List.copyOf(masters);
  }

  /** The master that acts, according to the first one that runs; empty if there is no takeover. */
  Optional<Host> acting() {
    for (Host asked : masters) {
      if (asked.isServing()) {
        JsonNode status = client.ask(asked, "GET", "/").json();
        return masters.stream()
            .filter(master -> status.path("takeover").asBoolean())
            .filter(master ->
                status.path("masters").path(master.url().toString()).asText().equals("acting"))
            .findFirst();
      }
    }
    return Optional.empty();
  }

  /** The nodes that share the address of this one, its master first. */
  List<Host> machineOf(Host node) {
    return nodes().stream().filter(other -> other.url().host().equals(node.url().host())).toList();
  }

  /** Cuts the machine of a node off from the others. */
  void isolateMachine(Host node, Duration length) {
    note("the machine of " + node + " is cut off for " + length.toMillis() + " ms");
    List<Host> machine = machineOf(node);
    nodes().stream()
        .filter(other -> !machine.contains(other))
        .forEach(other -> machine.forEach(host -> network.partition(host, other, length)));
  }

  List<Host> workers() {
    return List.copyOf(workers);
  }

  /** The masters and the workers. */
  public List<Host> nodes() {
    return Stream.concat(masters.stream(), workers.stream()).toList();
  }

  /**
   * What keeps the cluster from being complete and at rest, as its master reports; empty if
   * nothing.
   */
  Optional<String> unrest() {
    Reply ready = client.ask(master(), "GET", "/ready");
    if (ready.status() != 200) {
      return Optional.of(ready.toString());
    }
    if (hasStandbys) {
      JsonNode status = client.ask(master(), "GET", "/").json();
      List<String> roles =
          status.path("masters").valueStream().map(JsonNode::asText).sorted().toList();
      if (!roles.equals(List.of("acting", "standby", "standby"))
          || status.path("takeover").asBoolean() != (status.path("replicas").asInt() > 1)) {
        return Optional.of(status.toString());
      }
    }
    JsonNode moves = client.ask(master(), "GET", "/rebalance").json();
    boolean isAtRest =
        moves.path("state").asText().equals("idle")
            && Stream.of("waiting_for", "short", "members").noneMatch(moves::hasNonNull);
    return isAtRest ? Optional.empty() : Optional.of(moves.toString());
  }

  /** Waits until the master reports no {@link #unrest} for some seconds in a row. */
  void awaitRest() {
    long end = simulator.now() + TIMEOUT.toNanos();
    for (int calm = 0; calm < 3; ) {
      client.pause(Duration.ofSeconds(1));
      Optional<String> unrest = unrest();
      if (unrest.isPresent() && simulator.now() > end) {
        throw new AssertionError("The cluster does not come to rest: " + unrest.get());
      }
      calm = unrest.isEmpty() ? calm + 1 : 0;
    }
  }
}
