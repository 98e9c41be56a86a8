package io.kittenfs.worker.links;

import io.kittenfs.model.cluster.Group;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.wire.cluster.HeartbeatReply;
import io.kittenfs.worker.groups.Replica;
import io.kittenfs.worker.groups.Replicas;
import io.kittenfs.worker.groups.lifecycle.ReopenBackoff;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers the leadership of this worker's groups to the members that {@link LeaderChoice}
 * selects. Callers only state why a transfer is needed. This class also watches the network links
 * and the disk itself, because a fault of these may keep the master from ordering a transfer. Safe
 * for use by many threads.
 */
public final class HandOvers implements Closeable {
  /**
   * The longest pause between two attempts to hand over a group. The pause grows after each
   * attempt, because a group accepts no writes during a hand-over.
   */
  static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  private static final Logger LOGGER = LoggerFactory.getLogger(HandOvers.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** How long a worker whose copies close waits until others lead its groups. */
  private static final Duration RESIGN_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration RESIGN_POLL_INTERVAL = Duration.ofMillis(10);

  /**
   * For how many rounds in a row another member must be the better leader before the group is
   * handed over. One round is not enough, because members notice at different moments that one of
   * them has stopped or is back.
   */
  private static final int ROUNDS_BEFORE_HAND_OVER = 3;

  private final PeerWatch peers;
  private final DiskLatency disk;
  private final Replicas replicas;
  private final BiConsumer<Integer, Integer> transferGroupToWorker;
  private final Scheduler scheduler;
  private final TaskQueue queue;

  /** The workers that are down, according to the master. */
  private volatile Set<Integer> downWorkers = Set.of();

  // Only the queue uses these fields.
  private final ReopenBackoff pauses;
  private final Map<Integer, PendingHandOver> pendingHandOvers = new HashMap<>();
  private final Map<Integer, List<Integer>> lastLeaderFaultsByGroup = new HashMap<>();

  /**
   * For how many rounds in a row a group has had a better leader, and how many hand-overs were
   * attempted.
   */
  private static final class PendingHandOver {
    int rounds;
    int attempts;
  }

  /**
   * @param transferGroupToWorker begins to hand a group to a worker
   */
  public HandOvers(
      PeerWatch peers,
      DiskLatency disk,
      Replicas replicas,
      BiConsumer<Integer, Integer> transferGroupToWorker,
      Scheduler scheduler) {
    this.peers = peers;
    this.disk = disk;
    this.replicas = replicas;
    this.transferGroupToWorker = transferGroupToWorker;
    this.scheduler = scheduler;
    this.queue = new TaskQueue(scheduler, "group-links");
    this.pauses = new ReopenBackoff(MAX_PAUSE, scheduler::nanoTime);
  }

  /** Starts to watch the links; call once. */
  public void start() {
    queue.runEvery(INTERVAL, this::checkLinksAndLeaders);
  }

  private void checkLinksAndLeaders() {
    disk.poll();
    peers.callAll();
    List<Group> groups = peers.groups();
    if (!groups.isEmpty()) {
      groups.stream().map(peers.leaderChoices()).forEach(this::check);
    }
  }

  private void check(LeaderChoice choice) {
    Group group = choice.group();
    List<Integer> faults = choice.faultsOfLeader();
    if (!lastLeaderFaultsByGroup.getOrDefault(group.id(), List.of()).containsAll(faults)) {
      // A new fault must not wait for the pause that an earlier hand-over has left.
      pauses.reset(group.id());
    }
    lastLeaderFaultsByGroup.put(group.id(), faults);
    List<Integer> better = leads(group) ? choice.betterLeaders() : List.of();
    if (better.isEmpty()) {
      pendingHandOvers.remove(group.id());
      return;
    }
    PendingHandOver doubt =
        pendingHandOvers.computeIfAbsent(group.id(), first -> new PendingHandOver());
    // It has taken several seconds to find a disk frozen, so that needs no further rounds.
    boolean isDue = ++doubt.rounds >= ROUNDS_BEFORE_HAND_OVER || disk.isFrozen();
    if (isDue && pauses.mayTry(group.id())) {
      int successor = better.get(doubt.attempts++ % better.size());
      LOGGER.warn(
          "Asking disk {} to answer for disk set {}, because {}",
          successor,
          group.id(),
          disk.isSlow()
              ? "writes wait for this disk for seconds"
              : "calls between this disk and other members fail. kittenfs status names them");
      transferGroupToWorker.accept(group.id(), successor);
    }
  }

  private boolean leads(Group group) {
    return replicas
        .find(group.id())
        .filter(copy -> copy.isCopyOf(group) && copy.leads())
        .isPresent();
  }

  /**
   * Follows the master's preferences for leaders, as long as the preferred member is no worse than
   * this worker.
   */
  public void onHeartbeatReply(HeartbeatReply reply) {
    downWorkers = reply.down().keySet();
    reply.groups().stream()
        .filter(order -> order.lead() != null && !reply.interim())
        .forEach(order -> queue.execute(() -> handOverToPreferred(order.group(), order.lead())));
  }

  private void handOverToPreferred(Group group, int member) {
    Optional<Integer> successor =
        peers.leaderChoices().apply(group).successorIfMasterPrefers(member);
    if (successor.isPresent() && leads(group) && pauses.mayTry(group.id())) {
      LOGGER.info("Asking disk {} to answer for disk set {}", successor.get(), group.id());
      transferGroupToWorker.accept(group.id(), successor.get());
    }
  }

  /** Begins to hand over a group that this worker cannot lead; false without a successor. */
  public boolean resign(Group group) {
    Optional<Integer> successor =
        peers.leaderChoices().apply(group).otherMembersBestFirst().stream()
            .filter(member -> !downWorkers.contains(member))
            .findFirst();
    successor.ifPresent(member -> transferGroupToWorker.accept(group.id(), member));
    return successor.isPresent();
  }

  /**
   * Hands all groups over before their copies close, so that the others need not wait for an
   * election. Waits for those that have a successor. Also works after {@link #close}.
   */
  public void resignAll() {
    List<Replica> led = new ArrayList<>();
    for (Replica replica : replicas.replicated()) {
      if (replica.leads() && resign(replica.group())) {
        led.add(replica);
      }
    }
    long end = scheduler.nanoTime() + RESIGN_TIMEOUT.toNanos();
    while (led.stream().anyMatch(Replica::leads) && scheduler.nanoTime() - end < 0) {
      scheduler.sleepUninterruptibly(RESIGN_POLL_INTERVAL);
    }
  }

  @Override
  public void close() {
    queue.close();
  }
}
