package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.fixture.BitRot;
import io.kittenfs.master.rebalance.RebalanceRules;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.simulation.checks.S3Users;
import io.kittenfs.simulation.clients.RandomRequests;
import io.kittenfs.simulation.clients.Tolerance;
import io.kittenfs.simulation.history.Answer;
import io.kittenfs.simulation.history.Condition;
import io.kittenfs.simulation.history.History;
import io.kittenfs.simulation.history.LinearizabilityChecker;
import io.kittenfs.simulation.history.Operation;
import io.kittenfs.simulation.history.Request;
import io.kittenfs.simulation.history.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

/**
 * Clients read and write while random faults happen. Afterwards the cluster must come to rest,
 * every key must be readable and listed, and the history must be linearizable.
 */
final class RandomRun {
  static final int REQUESTS = 1000;
  private static final int CLIENTS = 12;
  private static final int ADMINISTRATORS = 2;
  private static final int PROBES = 20;
  private static final int WRITERS_PER_BURST = 10;
  private static final int PUTS_PER_WRITER = 3;
  private static final int LARGE = 70_000;

  private final Simulation simulation;
  private final Simulator simulator;
  private final History history;
  private final int copies;
  private final boolean hasStandbys;
  private final boolean runsServers;
  private final List<String> faults = new ArrayList<>();
  private final List<String> archive = new ArrayList<>();
  private final List<CompletableFuture<Void>> probes = new ArrayList<>();
  private int sent;
  private int carriedOut;
  private boolean isAtRest;

  RandomRun(long seed) {
    this.runsServers = seed % 3 != 0;
    this.simulation =
        new Simulation(
            seed, seed % 2 == 0 ? RebalanceRules.DEFAULT_GROUPS : SlotTable.SLOTS, runsServers);
    this.simulator = simulation.simulator();
    this.history = new History(simulator::now);
    this.copies = simulator.random().nextInt(3) == 0 ? 1 : 3;
    this.hasStandbys = simulator.random().nextInt(3) < (copies == 1 ? 1 : 2);
  }

  /** As {@link Simulation#run}. */
  @CanIgnoreReturnValue
  RandomRun run(Path parent) throws IOException {
    simulation.run(parent, copies, hasStandbys, this::play);
    return this;
  }

  private void play(SimulatedCluster cluster) {
    int workers = Math.max(hasStandbys ? 3 : copies, simulator.random().nextInt(2, 5));
    IntStream.range(0, workers).forEach(worker -> cluster.addWorker());
    cluster.awaitRest();
    if (simulator.random().nextInt(3) == 0) {
      faults.add("slow lines");
      cluster
          .workers()
          .forEach(host -> cluster.network().lineOf(host).limit(simulator.random().nextInt(5, 50)));
    }
    BucketCounters counters = new BucketCounters(cluster);
    counters.limit("archive");
    BucketEvents events = new BucketEvents(cluster, List.of("archive", "once"));
    events.begin();
    cluster.network().receiver().setUnreliable(true);
    HealthOfFiles files = new HealthOfFiles(cluster);
    files.store();
    CompletableFuture<Void> watching =
        CompletableFuture.runAsync(
            () -> files.watch(() -> !isAtRest), cluster.test().threads("health"));
    S3Users s3 = new S3Users(new SimulatedAccess(cluster));
    probes.addAll(s3.start(() -> sent < REQUESTS));
    RandomRequests requests =
        new RandomRequests(cluster.client(), Tolerance.whileNodesDie(), history);
    Executor threads = cluster.test().threads("client");
    List<CompletableFuture<Void>> clients =
        IntStream.range(0, CLIENTS)
            .mapToObj(
                client -> CompletableFuture.runAsync(() -> use(cluster, requests, client), threads))
            .toList();
    CompletableFuture<Void> archiving = CompletableFuture.runAsync(() -> archive(cluster), threads);
    probes.add(CompletableFuture.runAsync(() -> readEverywhere(cluster), threads));
    probes.add(CompletableFuture.runAsync(() -> writeInBursts(cluster), threads));
    FeedConsumers consumers = new FeedConsumers(cluster);
    probes.addAll(consumers.start(() -> sent < REQUESTS));
    Administrator administrator = new Administrator(cluster);
    for (int i = 0; hasStandbys && i < ADMINISTRATORS; i++) {
      probes.add(CompletableFuture.runAsync(() -> administer(cluster, administrator), threads));
    }
    Faults causes =
        new Faults(cluster, administrator, copies, faults::add, host -> probe(cluster, host));
    cluster.client().pause(simulator.between(1000, 5000));
    causes.first();
    while (clients.stream().noneMatch(CompletableFuture::isDone)) {
      cluster.client().pause(simulator.between(0, 5000));
      causes.next();
    }
    clients.forEach(cluster.test()::join);
    cluster.test().join(archiving);
    probes.forEach(cluster.test()::join);
    carriedOut = requests.answered();
    causes.awaitEnd();
    cluster.awaitRest();
    isAtRest = true;
    cluster.test().join(watching);
    assertThat(simulator.journal().count("the median of the store's clocks"))
        .as("warnings about clocks that are right")
        .isZero();
    check(cluster, requests);
    s3.check(SimulatedRequest.SERVER_IDLE_TIMEOUT);
    consumers.check();
    events.check();
    counters.check();
    cluster.masters().forEach(administrator::check);
    causes.checkHalfCutMachine();
    if (cluster.workers().size() >= 3) {
      faults.add("clocks that are wrong by days");
      new WrongClocks(cluster).playAtRandom();
    }
  }

  /** A single master may lose decisions with its disk. */
  private void administer(SimulatedCluster cluster, Administrator administrator) {
    while (sent < REQUESTS) {
      administrator.turn();
      cluster.client().pause(simulator.between(0, 3000));
    }
  }

  private void use(SimulatedCluster cluster, RandomRequests requests, int client) {
    while (sent < REQUESTS) {
      sent++;
      List<String> nodes = cluster.nodes().stream().map(host -> host.url().toString()).toList();
      requests.turn(client, nodes, simulator.random());
      cluster.client().pause(simulator.between(0, simulator.random().nextBoolean() ? 1000 : 2));
    }
  }

  /** Writes large values that nothing replaces, so that their loss cannot go unnoticed. */
  private void archive(SimulatedCluster cluster) {
    while (sent < REQUESTS) {
      String key = "archive/" + archive.size();
      archive.add(key);
      Host node = cluster.nodes().get(simulator.random().nextInt(cluster.nodes().size()));
      send(cluster, node, key, new Request.Put("large", new Condition.Always()), LARGE);
      cluster.client().pause(simulator.between(0, 2000));
    }
  }

  /**
   * Lets several writers use one node and one key without pauses, so that their puts share requests
   * to the leader. Those of the other clients seldom do.
   */
  private void writeInBursts(SimulatedCluster cluster) {
    Executor threads = cluster.test().threads("burst");
    while (sent < REQUESTS) {
      String key = "archive/" + archive.size();
      archive.add(key);
      Host node = cluster.nodes().get(simulator.random().nextInt(cluster.nodes().size()));
      IntStream.range(0, WRITERS_PER_BURST)
          .mapToObj(writer ->
              CompletableFuture.runAsync(() -> write(cluster, node, key, writer), threads))
          .toList()
          .forEach(cluster.test()::join);
      send(cluster, node, key, new Request.Get(), 0);
      cluster.client().pause(simulator.between(0, 6000));
    }
  }

  /** Stops at a put without an outcome, because many of those make a history hard to check. */
  private void write(SimulatedCluster cluster, Host node, String key, int writer) {
    for (int turn = 0; turn < PUTS_PER_WRITER; turn++) {
      Condition condition =
          simulator.random().nextInt(4) == 0 ? new Condition.Absent() : new Condition.Always();
      Request put = new Request.Put("burst." + writer + "." + turn, condition);
      if (send(cluster, node, key, put, 0) instanceof Answer.Unknown) {
        return;
      }
    }
  }

  /**
   * Reads a large value through each node in turn, while it is replaced and deleted, and cached
   * files are damaged.
   */
  private void readEverywhere(SimulatedCluster cluster) {
    String key = "archive/popular";
    archive.add(key);
    for (int turn = 0; sent < REQUESTS; turn++) {
      Host node = cluster.nodes().get(turn % cluster.nodes().size());
      switch (simulator.random().nextInt(24)) {
        case 0, 1, 2, 3 ->
            send(
                cluster,
                node,
                key,
                new Request.Put("large." + turn, new Condition.Always()),
                LARGE);
        case 4 -> send(cluster, node, key, new Request.Delete(new Condition.Always()), 0);
        case 5, 6, 7 ->
            node.disk().cachedFiles().stream()
                .filter(file -> file.toFile().length() > 0)
                .forEach(BitRot::flip);
        default -> send(cluster, node, key, new Request.Get(), 0);
      }
      cluster.client().pause(simulator.between(1, 600));
    }
  }

  /**
   * Writes new keys just after others may have replaced a leader that is cut off, and reads them
   * there. The other clients seldom do, because they still wait for that leader.
   */
  private void probe(SimulatedCluster cluster, Host isolated) {
    for (int i = 0; i < PROBES; i++) {
      Host writer = cluster.workers().get(i % cluster.workers().size());
      String key = "archive/" + archive.size();
      archive.add(key);
      Runnable writeAndRead =
          () -> {
            cluster.client().pause(simulator.between(2000, 3500));
            send(cluster, writer, key, new Request.Put("small", new Condition.Always()), 0);
            // In the same nanosecond, the two would count as concurrent.
            cluster.client().pause(Duration.ofMillis(1));
            send(cluster, isolated, key, new Request.Get(), 0);
          };
      probes.add(CompletableFuture.runAsync(writeAndRead, cluster.test().threads("probe")));
    }
  }

  @CanIgnoreReturnValue
  private Answer send(SimulatedCluster cluster, Host node, String key, Request request, int size) {
    String url = node.url().toString();
    return history.record(
        CLIENTS, url, key, request, () -> cluster.client().send(url, key, request, size));
  }

  private void check(SimulatedCluster cluster, RandomRequests requests) {
    // A file that a lost connection was bringing cannot be fetched until that connection times out.
    cluster.client().bePatient(SimulatedRequest.SERVER_IDLE_TIMEOUT);
    List<String> present = readAll(cluster, requests);
    Reply list = cluster.client().ask(cluster.master(), "GET", "/kv?limit=1000");
    assertThat(list.status()).as("%s", list).isEqualTo(200);
    List<String> listed =
        list.json().findValuesAsText("key").stream()
            .filter(key ->
                !key.startsWith("once/")
                    && !key.startsWith(InternalKeys.WEBHOOK_NOTES_PREFIX)
                    && !key.startsWith(InternalKeys.BUCKET_MARKER_PREFIX + "archive")
                    && !S3Users.owns(key)
                    && !HealthOfFiles.owns(key))
            .toList();
    if (!listed.equals(present)) {
      // A write that got no answer may have been stored between the reads and the list.
      present = readAll(cluster, requests);
    }
    List<Violation> violations = new LinearizabilityChecker().check(history.operations());
    if (!violations.isEmpty()) {
      throw new AssertionError(violations.get(0));
    }
    assertThat(listed).as("the list of keys").containsExactlyElementsOf(present);
  }

  /** Returns the keys that have a value, in order. */
  private List<String> readAll(SimulatedCluster cluster, RandomRequests requests) {
    Set<String> present = new TreeSet<>(requests.readAll(cluster.master().url().toString()));
    for (String key : archive) {
      Answer answer = send(cluster, cluster.master(), key, new Request.Get(), 0);
      assertThat(answer).as(key).isInstanceOfAny(Answer.OpenValue.class, Answer.Missing.class);
      if (answer instanceof Answer.OpenValue) {
        present.add(key);
      }
    }
    return List.copyOf(present);
  }

  /** The requests of the clients, with their answers and times. */
  List<Operation> operations() {
    return history.operations();
  }

  /** How many requests were neither refused nor left without an answer. */
  int carriedOut() {
    return carriedOut;
  }

  /** The kind of each fault that happened. */
  List<String> faults() {
    return faults;
  }
}
