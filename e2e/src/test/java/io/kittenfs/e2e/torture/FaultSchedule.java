package io.kittenfs.e2e.torture;

import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.e2e.Node;
import io.kittenfs.e2e.cluster.Traffic;
import io.kittenfs.simulation.history.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Causes faults one after the other, and records their times. Not thread-safe. */
final class FaultSchedule {
  private static final int MIN_MILLIS = 300;
  private static final int MAX_MILLIS = 4_000;
  private static final int MAX_REST_MILLIS = 1_500;

  private final History history;
  private final Random random;
  private final Supplier<Duration> recovery;
  private final Consumer<String> progress;
  private final List<Incident> over = new ArrayList<>();

  /** The faults that are not repaired yet, with the times of their starts. */
  private final Map<Fault, Long> open = new LinkedHashMap<>();

  /**
   * @param history its clock is used for incidents
   * @param random decides how long faults last
   * @param recovery how long the cluster may answer nothing
   * @param progress receives a description of each fault
   */
  FaultSchedule(
      History history, Random random, Supplier<Duration> recovery, Consumer<String> progress) {
    this.recovery = recovery;
    this.history = history;
    this.random = random;
    this.progress = progress;
  }

  /** All incidents so far. Those that are not repaired yet end now. */
  List<Incident> incidents() {
    List<Incident> all = new ArrayList<>(over);
    open.forEach((fault, start) -> all.add(incident(fault, start)));
    return all;
  }

  private Incident incident(Fault fault, long start) {
    return new Incident(fault.what(), names(fault), start, history.now());
  }

  /**
   * Causes momentary faults for a while, each repaired before the next.
   *
   * @param traffic clients that are affected; fails if one has detected an error
   */
  void run(MomentaryFaults faults, Traffic traffic, long nanos) throws Exception {
    long end = history.now() + nanos;
    while (history.now() < end) {
      List<Fault> next = faults.next();
      traffic.awaitAnswers(recovery.get());
      strike(next);
      rest(random.nextInt(MAX_REST_MILLIS));
    }
    traffic.check();
  }

  private void strike(List<Fault> faults) throws Exception {
    for (Fault fault : faults) {
      begin(fault);
    }
    rest(MIN_MILLIS + random.nextInt(MAX_MILLIS - MIN_MILLIS));
    for (Fault fault : faults) {
      end(fault);
    }
  }

  /** Starts a fault. */
  void begin(Fault fault) throws Exception {
    progress.accept(describe(fault));
    open.put(fault, history.now());
    fault.begin().run();
  }

  /** Repairs a fault. */
  void end(Fault fault) throws Exception {
    fault.end().run();
    over.add(incident(fault, open.remove(fault)));
  }

  private static String describe(Fault fault) {
    return fault.what() + ": " + String.join(", ", names(fault));
  }

  private static List<String> names(Fault fault) {
    return fault.nodes().stream().map(Node::name).toList();
  }

  private static void rest(int millis) {
    Uninterruptibles.sleepUninterruptibly(millis, TimeUnit.MILLISECONDS);
  }
}
