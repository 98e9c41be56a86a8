package io.kittenfs.e2e.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.e2e.simulation.SimulatedClient.Reply;
import io.kittenfs.fixture.Effort;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The steps of a test that is written by hand, on a simulated cluster. Workers are named by index.
 */
final class Scenario {
  static final int FIRST_GROUP = 65_536;
  static final String LARGE = "l".repeat(100_000);

  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final Duration LOOK = Duration.ofMillis(250);

  private final SimulatedCluster cluster;
  private final SimulatedClient client;

  /** What the cluster has acknowledged. */
  private final Map<String, String> stored = new TreeMap<>();

  private Scenario(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.client = cluster.client();
  }

  /** Runs steps on a cluster at rest, once for each seed that the effort asks for. */
  static void play(Path directory, int copies, int workers, Consumer<Scenario> steps)
      throws IOException {
    Closeable logs = Journal.captureLogs();
    try (logs) {
      for (long seed : Effort.seeds(1).toArray()) {
        new Simulation(seed)
            .run(directory, copies, cluster -> steps.accept(new Scenario(cluster).with(workers)));
      }
    }
  }

  private Scenario with(int workers) {
    IntStream.range(0, workers).forEach(worker -> addWorker());
    awaitRest();
    return this;
  }

  SimulatedCluster cluster() {
    return cluster;
  }

  Host worker(int index) {
    return cluster.workers().get(index);
  }

  /** Starts a worker, and waits until it has the next index. */
  void addWorker() {
    String index = Integer.toString(cluster.workers().size());
    Host worker = cluster.addWorker();
    await(
        "index " + index,
        () -> client.ask(worker, "GET", "/getindex").text().strip().equals(index));
  }

  void kill(int worker) {
    cluster.crash(worker(worker), false);
  }

  void start(int worker) {
    worker(worker).start();
  }

  /** Sends a request without a body to the master. */
  Reply ask(String method, String target) {
    return client.ask(cluster.master(), method, target);
  }

  /** Repeats such a request until it succeeds. */
  void order(String method, String target) {
    awaitReply(() -> ask(method, target), Scenario::isSuccess);
  }

  void pause(Duration length) {
    client.pause(length);
  }

  void await(String what, BooleanSupplier condition) {
    long end = cluster.simulator().now() + PATIENCE.toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(cluster.simulator().now())
          .withFailMessage("Waited in vain for %s", what)
          .isLessThan(end);
      pause(LOOK);
    }
  }

  void awaitRest() {
    cluster.awaitRest();
  }

  void awaitDown(int worker) {
    await(
        "worker " + worker + " to be down",
        () -> ask("GET", "/workers/" + worker).json().path("state").asText().equals("down"));
  }

  /** Stores twenty small values and five large ones, each of which begins with this text. */
  void fill(String text) {
    IntStream.range(0, 25).forEach(key -> put("key" + key, text + key + (key < 5 ? LARGE : "")));
  }

  void put(String key, String value) {
    awaitReply(() -> client.put(cluster.master(), key, value), Scenario::isSuccess);
    stored.put(key, value);
  }

  /** Reads and lists all keys through a worker. */
  void assertStoredOn(int worker) {
    stored.forEach(
        (key, value) ->
            // Compared as a whole, so that a failure does not print a large value.
            assertThat(read(worker, "/kv/" + key).text().equals(value))
                .as("the value of " + key)
                .isTrue());
    assertThat(read(worker, "/kv").json().findValuesAsText("key"))
        .containsExactlyElementsOf(stored.keySet());
  }

  /** The first response that is more than a refusal for now. */
  private Reply read(int worker, String target) {
    return awaitReply(
        () -> client.ask(worker(worker), "GET", target), status -> status != 0 && status != 503);
  }

  private static boolean isSuccess(int status) {
    return status / 100 == 2;
  }

  /** Repeats a request until its status is as wanted. */
  @CanIgnoreReturnValue
  private Reply awaitReply(Supplier<Reply> request, IntPredicate wanted) {
    long end = cluster.simulator().now() + PATIENCE.toNanos();
    while (true) {
      Reply reply = request.get();
      if (wanted.test(reply.status())) {
        return reply;
      }
      assertThat(cluster.simulator().now()).withFailMessage("Still %s", reply).isLessThan(end);
      pause(LOOK);
    }
  }

  /** The types of the problems that the master names. */
  List<String> problems() {
    return ask("GET", "/problems").json().findValuesAsText("type");
  }

  /** The members of each replicated group. */
  List<Set<Integer>> members() {
    List<Set<Integer>> groups = new ArrayList<>();
    for (JsonNode group : ask("GET", "/groups").json()) {
      if (group.path("kind").asText().equals("replicated")) {
        Set<Integer> members = new TreeSet<>();
        group.get("members").forEach(copy -> members.add(copy.get("worker").asInt()));
        groups.add(members);
      }
    }
    return groups;
  }

  /** Waits until each replicated group has exactly these members. */
  void awaitMembers(Integer... workers) {
    await(
        "the members " + List.of(workers),
        () -> Set.copyOf(members()).equals(Set.of(Set.of(workers))));
  }

  /** The directory with the copies that a worker gave up. */
  Path formerCopies(int worker) {
    return worker(worker).disk().data().resolve("former-copies");
  }
}
