package io.kittenfs.e2e.torture;

import io.kittenfs.e2e.Node;
import io.kittenfs.e2e.cluster.Cluster;
import io.kittenfs.e2e.cluster.Traffic;
import io.kittenfs.e2e.history.History;
import io.kittenfs.e2e.history.Verdict;
import io.kittenfs.e2e.history.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.awaitility.core.ConditionTimeoutException;

/** The life of one cluster, with faults that depend on a seed. */
final class Round {
  private static final int WORKERS = 3;

  /** Maximum time after the last fault until all keys can be reached. */
  private static final Duration REACHED = Duration.ofSeconds(30);

  /** Maximum time after the last fault until the cluster has recovered. */
  static final Duration RECOVERY = Duration.ofSeconds(150);

  private final long seed;
  private final int copies;
  private final Means means;
  private final Consumer<String> progress;
  private History history = new History();
  private final Map<String, String> nodes = new LinkedHashMap<>();
  private final List<Incident> incidents = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();

  /**
   * @param seed determines all random choices
   * @param copies of each value
   * @param means the possible kinds of faults
   * @param progress receives descriptions of the current step
   */
  Round(long seed, int copies, Means means, Consumer<String> progress) {
    this.seed = seed;
    this.copies = copies;
    this.means = means;
    this.progress = progress;
  }

  /**
   * Runs the round.
   *
   * @param directory for data and logs, empty
   * @param faults duration of the faults
   */
  RoundResult play(Path directory, Duration faults) {
    Random random = new Random(seed);
    // Always drawn, so that a seed has the same meaning on systems that cannot set clocks.
    // Neighbouring seeds draw the same first number, so the seed is added.
    boolean clocksDiffer = (random.nextInt(4) + seed / 2) % 4 == 0 && means.clocks().isPresent();
    try (Machines machines = new Machines(directory, means, clocksDiffer);
        Cluster cluster = start(directory, machines);
        Reservations reservations = new Reservations(cluster);
        Traffic traffic = new Traffic(begin(), !clocksDiffer)) {
      // Some rounds keep a single master. So does seed 1, which each build runs on two cores.
      if (copies > 1 && Math.floorMod(seed, 4) != 1) {
        cluster.addStandbys();
      }
      name(cluster);
      traffic.fill(urls(cluster));
      traffic.start(() -> urls(cluster), seed);
      traffic.follow(() -> urls(cluster), seed);
      Optional<SmallValues> filling =
          fillsDisks() ? Optional.of(new SmallValues(cluster, machines)) : Optional.empty();
      torture(cluster, machines, traffic, filling, random, faults);
      name(cluster);
      progress.accept("all faults are over, the cluster recovers");
      recover(cluster, machines, traffic);
      traffic.stop();
      reservations.check();
      progress.accept("reading all keys");
      traffic.checkAll(urls(cluster));
      traffic.checkFeed(urls(cluster).get(0));
      compareCopies(cluster, traffic);
      if (filling.isPresent()) {
        filling.get().check();
      }
    } catch (Exception | AssertionError e) {
      problems.add(describe(e));
    }
    return new RoundResult(
        seed, copies, nodes, incidents, history.operations(), violations(), problems);
  }

  /**
   * Two of seven seeds, so that this meets both numbers of copies, and replaces each lasting fault
   * equally often.
   */
  private boolean fillsDisks() {
    return means.disks() && Math.floorMod(seed, 7) >= 5;
  }

  private Cluster start(Path directory, Machines machines) throws Exception {
    progress.accept("starting a cluster");
    List<String> flags =
        new ArrayList<>(List.of("--replicas", Integer.toString(copies), "--replace-after", "10s"));
    // Not drawn from the round's Random, whose sequence decides the faults of a seed.
    if (copies > 1 && new SplittableRandom(seed).nextBoolean()) {
      flags.addAll(List.of("--max-groups", "1"));
    }
    return Cluster.start(directory, WORKERS, flags, List.of(), machines::place);
  }

  /** Starts a new history, because the cluster is ready now. */
  private History begin() {
    history = new History();
    return history;
  }

  private void name(Cluster cluster) {
    cluster.nodes().stream()
        .sorted(Comparator.comparing(Node::name))
        .forEach(node -> nodes.put(node.url(""), node.name()));
  }

  private static List<String> urls(Cluster cluster) {
    return cluster.nodes().stream().map(node -> node.url("")).toList();
  }

  private void torture(
      Cluster cluster,
      Machines machines,
      Traffic traffic,
      Optional<SmallValues> filling,
      Random random,
      Duration time)
      throws Exception {
    FaultSchedule schedule = new FaultSchedule(history, random, progress);
    try {
      MomentaryFaults momentary = new MomentaryFaults(cluster, machines, random);
      Fault lasting =
          filling.isPresent()
              ? filling.get().fault(random)
              : new LastingFaults(
                      cluster, machines.network(), copies, traffic::expectDamage, random)
                  .choose(seed);
      long third = time.toNanos() / 3;
      schedule.run(momentary, traffic, third);
      if (filling.isPresent()) {
        traffic.endArchive();
      }
      schedule.begin(lasting);
      schedule.run(momentary, traffic, third);
      schedule.end(lasting);
      schedule.run(momentary, traffic, third);
    } finally {
      incidents.addAll(schedule.incidents());
    }
  }

  private void recover(Cluster cluster, Machines machines, Traffic traffic)
      throws InterruptedException, IOException {
    try {
      traffic.until("all keys can be reached", REACHED, () -> isReady(cluster, machines));
    } catch (ConditionTimeoutException e) {
      // An error, but the round goes on: whether anything was lost matters more.
      problems.add(describe(explained(cluster, e)));
    }
    try {
      traffic.until("the cluster has recovered", RECOVERY, () -> recordSuccess(cluster, machines));
    } catch (ConditionTimeoutException e) {
      throw explained(cluster, e);
    }
  }

  private void compareCopies(Cluster cluster, Traffic traffic)
      throws InterruptedException, IOException {
    try {
      new CopiesOfKeys(cluster.workers(), copies).awaitSame(traffic.keys());
    } catch (ConditionTimeoutException e) {
      throw explained(cluster, e);
    }
  }

  private static AssertionError explained(Cluster cluster, ConditionTimeoutException e)
      throws InterruptedException, IOException {
    StringBuilder text = new StringBuilder(e.getMessage());
    for (String target : List.of("/ready", "/rebalance", "/groups")) {
      text.append("\nGET ").append(target).append(": ");
      text.append(cluster.master().send("GET", target).body().strip());
    }
    for (Node worker : cluster.workers()) {
      worker.writeThreads();
      text.append("\n").append(worker.name()).append(": ");
      text.append(worker.send("GET", "/stats").body().strip());
    }
    return new AssertionError(text.toString(), e);
  }

  private static boolean isReady(Cluster cluster, Machines machines) throws InterruptedException {
    try {
      cluster.startEnded(machines::mayEnd);
      return cluster.master().send("GET", "/ready").statusCode() == 200;
    } catch (IOException | RuntimeException e) {
      return false;
    }
  }

  /** Whether every key can be reached, and no slot or member is moving. */
  private static boolean recordSuccess(Cluster cluster, Machines machines)
      throws InterruptedException {
    try {
      return isReady(cluster, machines) && cluster.isAtRest();
    } catch (IOException | RuntimeException e) {
      return false;
    }
  }

  private List<Violation> violations() {
    progress.accept("checking the responses");
    try {
      return Verdict.of(history).violations();
    } catch (IllegalStateException e) {
      problems.add("A history is too complex to check\n" + e.getMessage());
      return List.of();
    }
  }

  private static String describe(Throwable problem) {
    StringBuilder text = new StringBuilder(String.valueOf(problem.getMessage()));
    for (StackTraceElement element : problem.getStackTrace()) {
      text.append("\n  at ").append(element);
    }
    return problem.getCause() == null
        ? text.toString()
        : text + "\nCaused by " + describe(problem.getCause());
  }
}
