package io.kittenfs.e2e.torture;

import io.kittenfs.e2e.Node;
import io.kittenfs.e2e.cluster.Traffic;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.simulation.checks.Availability;
import io.kittenfs.simulation.history.History;
import io.kittenfs.simulation.history.Verdict;
import io.kittenfs.simulation.history.Violation;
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
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.awaitility.core.ConditionTimeoutException;

/** The life of one cluster, with faults that depend on a seed. */
final class Round {

  /** On an idle machine, the maximum time after the last fault until all keys can be reached. */
  private static final Duration REACHED = Duration.ofSeconds(30);

  /** The same until the cluster has recovered. */
  private static final Duration RECOVERY = Duration.ofSeconds(150);

  private final long seed;
  private final int copies;
  private final Means means;
  private final Slowdown slowdown;
  private final Consumer<String> progress;
  private History history = new History();
  private final Map<String, String> nodes = new LinkedHashMap<>();
  private final List<Incident> incidents = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();

  /**
   * @param seed determines all random choices
   * @param copies of each value
   * @param means the possible kinds of faults
   * @param slowdown stretches the limits of time
   * @param progress receives descriptions of the current step
   */
  Round(long seed, int copies, Means means, Slowdown slowdown, Consumer<String> progress) {
    this.slowdown = slowdown;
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
    // Not drawn from the round's Random, whose sequence decides the faults of a seed.
    int maxGroups = copies > 1 && new SplittableRandom(seed).nextBoolean() ? 1 : SlotTable.SLOTS;
    // Filling disks over TLS would take most of the round.
    boolean hasTls = Math.floorMod(seed, 8) >= 4 && means.network() && !fillsDisks();
    try (Machines machines = new Machines(directory, means, clocksDiffer);
        Servers cluster = new Servers(directory, machines, hasTls)) {
      progress.accept("starting a cluster " + (hasTls ? "with" : "without") + " TLS");
      // With pauses, moves would not be finished when the load ends.
      cluster.start(
          copies,
          List.of(
              "--replace-after=10s",
              "--move-pause=0s",
              "--max-groups=" + maxGroups,
              "--engine=" + (breaksDisks() ? "java" : "auto")));
      history = new History();
      play(cluster, machines, random, faults);
    } catch (Exception | AssertionError e) {
      problems.add(describe(e));
    }
    return new RoundResult(
        seed, copies, nodes, incidents, history.operations(), violations(), problems);
  }

  /** These rounds have the engine of a server with several disks, which no disk can crash. */
  private boolean breaksDisks() {
    return means.disks() && Math.floorMod(seed, 3) > 0;
  }

  /**
   * Two of seven seeds, so that this meets both numbers of copies, and replaces each lasting fault
   * equally often.
   */
  private boolean fillsDisks() {
    return means.disks() && Math.floorMod(seed, 7) >= 5;
  }

  private void play(Servers cluster, Machines machines, Random random, Duration time)
      throws Exception {
    FaultSchedule schedule = new FaultSchedule(history, random, this::recovery, progress);
    try (RealAccess access = new RealAccess(cluster, copies, seed);
        S3Traffic s3 = new S3Traffic(access);
        Reservations reservations = new Reservations(cluster);
        Traffic traffic = new Traffic(history, machines.clocks().isEmpty(), cluster.security())) {
      traffic.fill(cluster.urls());
      traffic.start(cluster::urls, seed);
      traffic.follow(cluster::urls, seed);
      if (copies > 1) {
        reservations.start();
      }
      MomentaryFaults momentary = new MomentaryFaults(cluster, machines, copies, random);
      if (breaksDisks()) {
        momentary.breakDisks(traffic::expectDamage);
      }
      LastingFaults changes =
          new LastingFaults(cluster, machines.network(), copies, traffic::expectDamage, random);
      Optional<SmallValues> filling =
          fillsDisks()
              ? Optional.of(new SmallValues(cluster, machines, this::recovery))
              : Optional.empty();
      Fault lasting = filling.map(it -> it.fault(random)).orElseGet(() -> changes.choose(seed));

      long third = time.toNanos() / 3;
      schedule.run(momentary, traffic, third);
      if (filling.isPresent()) {
        traffic.endArchive();
      }
      schedule.begin(lasting);
      schedule.run(momentary, traffic, third);
      schedule.end(lasting);
      schedule.run(momentary, traffic, third);

      progress.accept("all faults are over, the cluster recovers");
      recover(cluster, traffic);
      traffic.stop();
      reservations.check();
      progress.accept("reading all keys");
      traffic.checkAll(cluster.urls());
      access.reconnect();
      checkAvailability(cluster, new PartialFaults(cluster, machines), momentary, schedule, access);
      recover(cluster, traffic);
      s3.check(recovery());
      traffic.checkFeed(cluster.urls().get(0));
      compareCopies(cluster, traffic);
      if (filling.isPresent()) {
        filling.get().check();
      }
      changes.check();
    } finally {
      name(cluster);
      incidents.addAll(schedule.incidents());
    }
  }

  /**
   * Half breaks the machine that leads, while nothing else is wrong. The kinds take turns. Only the
   * S3 clients still write, so that the result does not depend on the number of processors.
   */
  private void checkAvailability(
      Servers cluster,
      PartialFaults faults,
      MomentaryFaults momentary,
      FaultSchedule schedule,
      RealAccess access)
      throws Exception {
    List<PartialFaults.Partial> kinds =
        faults.of(cluster.worker(Math.floorMod(seed, cluster.workers().size())));
    if (kinds.isEmpty()) {
      return;
    }
    PartialFaults.Partial partial = kinds.get(Math.floorMod(seed, kinds.size()));
    Fault fault = momentary.leading(partial.fault());
    schedule.begin(fault);
    try {
      new Availability(access, slowdown.stretch(Availability.LIMIT))
          .check(
              cluster.masters().stream().map(it -> it.url("")).toList(),
              faults.healthyDuring(partial),
              copies);
    } catch (CompletionException e) {
      // An error, but the round goes on: whether anything is lost matters more.
      problems.add(fault.what() + ": " + describe(e.getCause()));
    } finally {
      schedule.end(fault);
    }
  }

  private Duration recovery() {
    return slowdown.stretch(RECOVERY);
  }

  private void name(Servers cluster) {
    cluster.nodes().stream()
        .sorted(Comparator.comparing(Node::name))
        .forEach(node -> nodes.put(node.url(""), node.name()));
  }

  private void recover(Servers cluster, Traffic traffic) throws InterruptedException, IOException {
    try {
      traffic.until("all keys can be reached", slowdown.stretch(REACHED), () -> isReady(cluster));
    } catch (ConditionTimeoutException e) {
      // An error, but the round goes on: whether anything was lost matters more.
      problems.add(describe(explained(cluster, e)));
    }
    try {
      traffic.until("the cluster has recovered", recovery(), () -> hasRecovered(cluster));
    } catch (ConditionTimeoutException e) {
      throw explained(cluster, e);
    }
  }

  private void compareCopies(Servers cluster, Traffic traffic)
      throws InterruptedException, IOException {
    try {
      new CopiesOfKeys(cluster.workers(), copies).awaitSame(traffic.keys());
    } catch (ConditionTimeoutException e) {
      throw explained(cluster, e);
    }
  }

  private static AssertionError explained(Servers cluster, ConditionTimeoutException e)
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

  private static boolean isReady(Servers cluster) throws InterruptedException {
    try {
      cluster.requireAlive();
      return cluster.isReady();
    } catch (IOException | RuntimeException e) {
      return false;
    }
  }

  /** Whether every key can be reached, and no slot or member is moving. */
  private static boolean hasRecovered(Servers cluster) throws InterruptedException {
    try {
      return isReady(cluster) && cluster.isAtRest();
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
