package io.kittenfs.e2e.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.cluster.LocalWorkers;
import io.kittenfs.http.access.GuardedRoutes;
import io.kittenfs.http.server.HttpSettings;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.log.Fsync;
import io.kittenfs.machine.Machine;
import io.kittenfs.master.MasterServer;
import io.kittenfs.master.membership.MasterTimes;
import io.kittenfs.master.standby.JoinSettings;
import io.kittenfs.raft.FakeLibrary;
import io.kittenfs.worker.WorkerOnMachine;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** A master and its workers on simulated hosts, with a secret and the default settings. */
final class SimulatedCluster {
  /** So short that members are replaced during faults. */
  private static final Duration REPLACE_AFTER = Duration.ofSeconds(12);

  private static final Duration TIMEOUT = Duration.ofMinutes(12);

  private final Simulator simulator;
  private final Path directory;
  private final Path secret;
  private final int copies;
  private final SimulatedNetwork network;
  private final FakeLibrary consensus;
  private final Host users;
  private final SimulatedClient client;
  private final Host master;
  private final List<Host> workers = new ArrayList<>();
  private int disks;

  /**
   * Starts a master without workers.
   *
   * @param directory for the files of all hosts
   * @param copies of each value
   */
  SimulatedCluster(Simulator simulator, Path directory, int copies) throws IOException {
    this.simulator = simulator;
    this.directory = directory;
    // Only its owner can read a temporary file.
    this.secret =
        Files.writeString(Files.createTempFile(directory, "secret", ""), GuardedRoutes.SECRET);
    this.copies = copies;
    this.network = new SimulatedNetwork(simulator);
    this.consensus = new FakeLibrary(simulator.random());
    this.users = new Host("test", 2000, network, emptyDisk(), (host, machine) -> () -> {});
    this.client = new SimulatedClient(users.start());
    this.master = new Host("master", 3000, network, emptyDisk(), this::startMaster);
    master.start();
  }

  SimulatedDisk emptyDisk() {
    return new SimulatedDisk(directory.resolve("disk-" + disks++));
  }

  private static HttpSettings http(Host host) {
    return new HttpSettings(host.url().host(), host.url().port(), Set.of())
        .withSecret(Optional.of(GuardedRoutes.CLUSTER));
  }

  private Closeable startMaster(Host host, Machine machine) throws IOException {
    return MasterServer.start(
        new MasterServer.Settings(
            http(host),
            host.disk().data(),
            EngineChoice.AUTO,
            Fsync.ALWAYS,
            0,
            MasterTimes.DEFAULT,
            false,
            true,
            REPLACE_AFTER,
            OptionalInt.of(copies),
            MasterServer.Settings.MAX_GROUPS,
            MasterServer.Settings.KEEP_DELETED,
            JoinSettings.NONE),
        host.clock(),
        machine,
        new LocalWorkers<>());
  }

  private Closeable startWorker(Host host, Machine machine) throws IOException {
    return WorkerOnMachine.start(
        io.kittenfs.worker.Main.settings(
            Map.of(),
            "--cluster-secret-file=" + secret,
            "--port=" + host.url().port(),
            "--raft-port=" + host.raftPort(),
            "--master=" + master.url(),
            "--min-free=" + SimulatedDisk.MIN_FREE,
            "--data=" + host.disk().data()),
        host.clock(),
        reason -> simulator.fail(new AssertionError(host + " must stop: " + reason)),
        machine,
        host.disk()::usableBytes,
        (settings, addresses, scheduler) ->
            consensus.listen(
                settings,
                addresses,
                scheduler,
                (port, arrival) -> {
                  if (((SimulatedProcess) scheduler).isAlive()) {
                    network.sendOnce(host, port, arrival);
                  }
                }));
  }

  /** Starts a worker with an empty disk. */
  @CanIgnoreReturnValue
  Host addWorker() {
    int number = workers.size();
    Host worker =
        new Host("host-" + (number + 1), 3001 + number, network, emptyDisk(), this::startWorker);
    workers.add(worker);
    worker.start();
    return worker;
  }

  /** Ends the process of a host at once. */
  void crash(Host host, boolean losesPower) {
    note(host + (losesPower ? " loses its power" : " is killed"));
    host.crash(losesPower, users.process());
    if (losesPower) {
      consensus.losePower(host.raftPort());
    }
  }

  /** Stops the node of a host in an orderly way, and waits for its end. */
  void stop(Host host) {
    note(host + " is stopped");
    host.stop(users.process());
  }

  /** Cuts a host off from the other nodes. Clients still reach it. */
  void isolate(Host host, Duration length) {
    note(host + " is cut off for " + length.toMillis() + " ms");
    nodes().stream()
        .filter(other -> !other.equals(host))
        .forEach(other -> network.partition(host, other, length));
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

  SimulatedClient client() {
    return client;
  }

  Host master() {
    return master;
  }

  List<Host> workers() {
    return List.copyOf(workers);
  }

  /** The master and the workers. */
  List<Host> nodes() {
    return Stream.concat(Stream.of(master), workers.stream()).toList();
  }

  /**
   * What keeps the cluster from being complete and at rest, as its master reports; empty if
   * nothing.
   */
  Optional<String> unrest() {
    SimulatedClient.Reply ready = client.ask(master, "GET", "/ready");
    if (ready.status() != 200) {
      return Optional.of(ready.toString());
    }
    JsonNode moves = client.ask(master, "GET", "/rebalance").json();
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
