package io.kittenfs.worker.links;

import io.kittenfs.model.Group;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.wire.GroupOrder;
import io.kittenfs.worker.groups.lifecycle.ReopenBackoff;
import java.io.Closeable;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands a group that this worker leads to a member with better links or a faster disk. The worker
 * decides that itself, because the same fault may keep the master from giving orders. Safe for use
 * by many threads.
 */
public final class CutOffLeader implements Closeable {
  private static final Logger LOGGER = LoggerFactory.getLogger(CutOffLeader.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  /** Members notice at different moments that one of them has stopped, or is back. */
  private static final int ROUNDS_UNTIL_CERTAIN = 3;

  private final PeerWatch peers;
  private final DiskLatency disk;
  private final IntPredicate leads;
  private final BiConsumer<Integer, Integer> transfer;
  private final TaskQueue queue;

  // Only the queue uses these.
  private final ReopenBackoff handOvers;
  private final Map<Integer, Doubt> doubts = new HashMap<>();

  /** For how many rounds in a row a group has had a better leader, and how many were asked. */
  private static final class Doubt {
    int rounds;
    int attempts;
  }

  /**
   * @param leads whether this worker leads the group with this id
   * @param transfer begins to hand a group to a worker
   */
  public CutOffLeader(
      PeerWatch peers,
      DiskLatency disk,
      IntPredicate leads,
      BiConsumer<Integer, Integer> transfer,
      Scheduler scheduler) {
    this.peers = peers;
    this.disk = disk;
    this.leads = leads;
    this.transfer = transfer;
    this.queue = new TaskQueue(scheduler, "group-links");
    this.handOvers = new ReopenBackoff(MAX_PAUSE, scheduler::nanoTime);
  }

  /** Starts to watch the links; call once. */
  public void start() {
    queue.every(INTERVAL, this::round);
  }

  private void round() {
    disk.poll();
    peers.callAll();
    peers.groups().forEach(this::check);
  }

  private void check(Group group) {
    GroupLinks links = peers.linksOf(group);
    if (links.areSound()) {
      // The next fault must not wait for the pause that the last one has left.
      handOvers.reset(group.id());
    }
    List<Integer> successors = leads.test(group.id()) ? links.successors() : List.of();
    if (successors.isEmpty()) {
      doubts.remove(group.id());
      return;
    }
    Doubt doubt = doubts.computeIfAbsent(group.id(), first -> new Doubt());
    if (++doubt.rounds >= ROUNDS_UNTIL_CERTAIN && handOvers.mayTry(group.id())) {
      int successor = successors.get(doubt.attempts++ % successors.size());
      LOGGER.warn(
          "Asking worker {} to lead group {}, because {}",
          successor,
          group.id(),
          disk.isSlow()
              ? "writes wait for this worker's disk for seconds"
              : "calls between this worker and other members fail. kittenfs status names them");
      transfer.accept(group.id(), successor);
    }
  }

  /** An order of the master, without a hand-over to a member whose links or disk are worse. */
  public GroupOrder checked(GroupOrder order) {
    return order.lead() != null && peers.linksOf(order.group()).speakAgainst(order.lead())
        ? order.withoutLead()
        : order;
  }

  @Override
  public void close() {
    queue.close();
  }
}
