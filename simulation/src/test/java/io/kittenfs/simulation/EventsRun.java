package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.master.rebalance.RebalanceRules;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Weeks of a store in which objects, rules and buckets change, the receiver fails, slots move, and
 * machines stop, are all off, or are lost. Each change under a rule arrives, in the order of its
 * key, or is inside a reported loss. A loss is reported only if there was one.
 */
final class EventsRun {
  /** A flood always reaches it, and ordinary changes sometimes do. */
  private static final int MAX_WAITING = 90;

  private static final int STEPS = 25;
  private static final Duration FOREVER = Duration.ofDays(1_000);

  private final SimulatedCluster cluster;
  private final Scenario test;
  private final Random random;
  private final SimulatedReceiver receiver;
  private final OwedEvents owed = new OwedEvents();
  private final ChangingBuckets client;
  private final int copies;

  private EventsRun(SimulatedCluster cluster, int copies) {
    this.cluster = cluster;
    this.copies = copies;
    this.test = new Scenario(cluster);
    this.random = cluster.simulator().random();
    this.receiver = cluster.network().receiver();
    receiver.setMaxWaiting(MAX_WAITING);
    if (cluster.masters().size() == 1) {
      // It has started with the default limit.
      cluster.crash(cluster.master(), false);
      cluster.master().start();
    }
    IntStream.range(0, copies).forEach(any -> cluster.addWorker());
    cluster.awaitRest();
    this.client = new ChangingBuckets(cluster, owed, this::anyMaster);
  }

  /**
   * As {@link Simulation#run}. The seeds take turns: one copy, three copies, and three machines.
   */
  static void run(long seed, Path parent) throws IOException {
    int layout = Math.floorMod(seed, 3);
    int copies = layout == 0 ? 1 : 3;
    new Simulation(seed, RebalanceRules.DEFAULT_GROUPS, layout == 2)
        .run(parent, copies, layout == 2, cluster -> new EventsRun(cluster, copies).play());
  }

  private void play() {
    List<Runnable> faults =
        new ArrayList<>(
            List.of(
                this::switchOff,
                this::restartOne,
                this::flood,
                this::dropBacklog,
                copies == 1 ? this::grow : this::recover));
    Collections.shuffle(faults, random);
    for (Runnable fault : faults.subList(0, 3)) {
      receiver.setUnreliable(true);
      receiver.setDownFor(random.nextInt(4) > 0 ? FOREVER : Duration.ZERO);
      change();
      fault.run();
      change();
      catchUp();
    }
  }

  private Host anyMaster() {
    return cluster.masters().get(random.nextInt(cluster.masters().size()));
  }

  private void change() {
    IntStream.range(0, STEPS).forEach(any -> client.step());
  }

  private void switchOff() {
    cluster.nodes().forEach(node -> cluster.crash(node, true));
    int days = random.nextInt(8, 60);
    cluster.note(days + " days pass");
    test.pause(Duration.ofDays(days));
    cluster.nodes().forEach(Host::start);
    cluster.awaitRest();
  }

  private void restartOne() {
    List<Host> nodes = cluster.nodes();
    List<Host> machine = nodes.get(random.nextInt(nodes.size())).sharing();
    machine.forEach(node -> cluster.crash(node, true));
    test.pause(cluster.simulator().between(0, 12_000));
    machine.forEach(Host::start);
    cluster.awaitRest();
  }

  /** The slots move while the objects change. */
  private void grow() {
    cluster.addWorker();
    test.await("a move", () -> test.ask("GET", "/rebalance").json().path("slots_done").asInt() > 0);
    change();
    cluster.awaitRest();
  }

  /** Two of three machines are lost, when the third has all that was acknowledged. */
  private void recover() {
    cluster.awaitRest();
    Host worker = test.worker(random.nextInt(3));
    int survivor = test.client().ask(worker, "GET", "/getindex").json().asInt();
    List<Host> kept = new ArrayList<>(worker.sharing());
    if (cluster.masters().size() == 1) {
      kept.add(cluster.master());
    }
    Host master = cluster.masters().stream().filter(kept::contains).findAny().orElseThrow();
    List<String> groups =
        test.groups().valueStream().map(group -> group.path("id").asText()).toList();
    List<Host> lost = cluster.nodes().stream().filter(node -> !kept.contains(node)).toList();
    lost.forEach(node -> cluster.crash(node, true));
    lost.forEach(node -> node.replaceDisk(cluster.emptyDisk()));
    lost.forEach(Host::start);
    for (String group : groups) {
      String target = "/groups/" + group + "/recover?accept_loss=true&worker=" + survivor;
      test.await(
          "the recovery",
          Duration.ofSeconds(2),
          () -> cluster.client().ask(master, "POST", target).status() == 200);
    }
    cluster.awaitRest();
  }

  private void flood() {
    receiver.setDownFor(FOREVER);
    client.flood(client.anyBucket(), MAX_WAITING + 10);
    test.await("the notice of the loss", () -> test.problems().contains("events-lost"));
  }

  private void dropBacklog() {
    String bucket = client.anyBucket();
    SimulatedCommands.Ended ended = commands().attempt("bucket", "drop-events", bucket);
    if (ended.exitCode() != 0) {
      assertThat(ended.messages()).contains("no bucket");
    }
    owed.dropped(bucket);
  }

  private void command(String... arguments) {
    commands().run(arguments);
  }

  private SimulatedCommands commands() {
    return new SimulatedCommands(
        test.client(), anyMaster().url(), GuardedRoutes.SECRET, cluster.clock());
  }

  private void catchUp() {
    test.pause(Duration.ofSeconds(3));
    receiver.setUnreliable(false);
    receiver.setDownFor(Duration.ZERO);
    for (int second = 0; second < 120 && (second < 3 || !hasCaughtUp()); second++) {
      test.pause(Duration.ofSeconds(1));
    }
    // What was reported as lost must not arrive after all.
    test.pause(Duration.ofSeconds(2));
    owed.check(receiver.events(), problems())
        .forEach(bucket -> command("bucket", "drop-events", bucket, "--only-notice"));
    assertThat(problems()).doesNotContain("events-");
  }

  private boolean hasCaughtUp() {
    String problems = problems();
    return !problems.contains("events-stuck") && owed.areSettled(receiver.events(), problems);
  }

  private String problems() {
    return test.ask("GET", "/problems").text();
  }
}
