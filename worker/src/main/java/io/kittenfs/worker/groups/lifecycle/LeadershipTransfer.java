package io.kittenfs.worker.groups.lifecycle;

import io.kittenfs.tasks.Scheduler;
import io.kittenfs.worker.groups.Replica;
import io.kittenfs.worker.groups.Replicas;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Hands the groups that this worker leads to other members. Safe for use by many threads. */
final class LeadershipTransfer {
  private static final Duration STEP = Duration.ofMillis(10);

  private final Replicas replicas;
  private final WorkerIdentity identity;
  private final Scheduler scheduler;
  private final Duration timeout;

  /** The workers that are down, according to the master. */
  private volatile Set<Integer> down = Set.of();

  /**
   * @param timeout how long to wait until other members lead
   */
  LeadershipTransfer(
      Replicas replicas, WorkerIdentity identity, Scheduler scheduler, Duration timeout) {
    this.replicas = replicas;
    this.identity = identity;
    this.scheduler = scheduler;
    this.timeout = timeout;
  }

  void setDown(Set<Integer> workers) {
    down = workers;
  }

  /**
   * Hands all groups over, and waits for those that have a successor.
   *
   * @param transfer begins to hand a group to a worker
   */
  void handOver(BiConsumer<Integer, Integer> transfer) {
    List<Replica> led = new ArrayList<>();
    for (Replica replica : replicas.replicated()) {
      Optional<Integer> successor =
          replica.group().members().stream()
              .filter(member -> !identity.hasIndex(member) && !down.contains(member))
              .findFirst();
      if (replica.leads() && successor.isPresent()) {
        transfer.accept(replica.group().id(), successor.get());
        led.add(replica);
      }
    }
    long end = scheduler.nanoTime() + timeout.toNanos();
    while (led.stream().anyMatch(Replica::leads) && scheduler.nanoTime() - end < 0) {
      scheduler.sleepUninterruptibly(STEP);
    }
  }
}
