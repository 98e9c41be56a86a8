package io.kittenfs.master.events;

import com.google.common.collect.Sets;
import io.kittenfs.master.membership.LostData;
import io.kittenfs.master.membership.MemberFacts;
import io.kittenfs.master.rebalance.MoveObstacles;
import io.kittenfs.master.registry.Rebalance;
import io.kittenfs.master.standby.Role;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.model.history.EarlyRemovals;
import io.kittenfs.text.WireName;
import io.kittenfs.wire.cluster.DiskReport;
import io.kittenfs.wire.cluster.RebalanceStatus;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.MessageFormatter;

/**
 * Reports changes of the cluster: compares the current overview with the previous one, and writes a
 * line for each change to the log and to the event history. {@link ProblemEvents} reports the
 * problems. Safe for use by many threads.
 */
public final class ClusterEvents {
  private static final Logger LOGGER = LoggerFactory.getLogger(ClusterEvents.class);

  /**
   * For each worker, by index, the record of which early removals (deleted values erased to make
   * room) have been reported. Guarded by this.
   */
  private final Map<Integer, EarlyRemovalEvents> earlyRemovalsByWorker = new HashMap<>();

  private ClusterOverview previousOverview;

  private final EventHistory history;

  /**
   * Starts with the overview at the time when the store was opened.
   *
   * @param history stores the events
   */
  public ClusterEvents(ClusterOverview opened, EventHistory history) {
    this.history = history;
    previousOverview = opened;
    info(
        "master-opened",
        "The master's store is open. Known workers: {}; slots with an owner: {} of {}",
        opened.workers().size(),
        opened.ownedSlotCount(),
        SlotTable.SLOTS);
  }

  private void info(String type, String format, Object... parts) {
    String text = text(format, parts);
    LOGGER.info("{}", text);
    history.add(type, EventHistory.Level.INFO, text);
  }

  private void warn(String type, String format, Object... parts) {
    String text = text(format, parts);
    LOGGER.warn("{}", text);
    history.add(type, EventHistory.Level.WARN, text);
  }

  private static String text(String format, Object... parts) {
    return MessageFormatter.arrayFormat(format, parts).getMessage();
  }

  /** Reports what changed since the last call. */
  public synchronized void observe(ClusterOverview now) {
    if (!now.facts().session().equals(previousOverview.facts().session())) {
      warn(
          "master-cleared",
          "The master was cleared: it forgot {} workers and the owners of {} slots, and learns them"
              + " again from heartbeats",
          previousOverview.workers().size(),
          previousOverview.ownedSlotCount());
      previousOverview = now.cleared();
    }
    previousOverview.workers().forEach((index, worker) -> reportIfRemoved(index, worker, now));
    now.workers().forEach((index, worker) -> workerChanged(index, worker, now));
    earlyRemovalsByWorker.keySet().retainAll(now.workers().keySet());
    slotsChanged(now);
    rebalanceChanged(now);
    List<Group> groups = now.facts().snapshot().view().groups();
    groups.forEach(this::membersChanged);
    groups.forEach(this::leaderChanged);
    previousOverview = now;
  }

  /**
   * Makes the given overview the baseline for the next comparison, without reporting how it differs
   * from the previous one. Another master has already reported those changes.
   */
  public synchronized void resetBaseline(ClusterOverview now) {
    previousOverview = now;
  }

  /** Reports a new role of this master. */
  public void reportNewRole(String self, Role role) {
    switch (role.kind()) {
      case ACTING -> info("master-acts", "The master at {} acts", self);
      case WAITING -> info("master-waits", "No master acts. {}", role.reason());
      default ->
          LOGGER.info(
              "This master is {}: {}",
              WireName.of(role.kind()),
              role.target() == null ? role.reason() : "it forwards to " + role.target());
    }
  }

  /**
   * Reports that node-local keys of the worker with this index were adopted, that is, turned into
   * ordinary keys of the cluster.
   */
  public void reportAdoptedKeys(int index, long keys, long bytes) {
    info(
        "keys-adopted",
        "The cluster adopted {} node-local keys ({} bytes) of worker {}",
        keys,
        bytes,
        index);
  }

  private void reportIfRemoved(int index, WorkerStatus worker, ClusterOverview now) {
    if (now.workers().containsKey(index)) {
      return;
    }
    if (LostData.of(worker).isNothing()
        || (previousOverview.facts().snapshot().isReplaced(index)
            && worker.slots() == 0
            && worker.keys() == 0)) {
      info("worker-removed", "Worker {} was removed", index);
    } else {
      warn("worker-removed", "Worker {} was removed with its data: {}", index, LostData.of(worker));
    }
  }

  private void workerChanged(int index, WorkerStatus worker, ClusterOverview now) {
    WorkerStatus earlier = previousOverview.workers().get(index);
    if (earlier == null) {
      reportNewWorker(index, worker, now);
    } else {
      reportLivenessChange(
          previousOverview.facts().members().get(index), now.facts().members().get(index));
      if (!worker.url().equals(earlier.url())) {
        info(
            "worker-moved",
            "Worker {} has the new address {}; the old one was {}",
            index,
            worker.url(),
            earlier.url());
      }
    }
    drainChanged(index, earlier, worker, now);
    DiskReport disk = now.facts().members().get(index).disk();
    if (disk != null && disk.housekeeping() != null) {
      reportEarlyRemovals(index, disk.housekeeping().undoGivenUp());
    }
  }

  private void reportEarlyRemovals(int index, EarlyRemovals totals) {
    EarlyRemovalEvents reports =
        earlyRemovalsByWorker.computeIfAbsent(index, first -> new EarlyRemovalEvents());
    for (EarlyRemovals due : reports.totalsToReport(totals, history.now())) {
      warn(
          "undo-given-up",
          "Worker {} has erased {} deleted or replaced objects ({} bytes) from {} to {}, to make"
              + " room on a nearly full disk. Undo cannot bring them back",
          index,
          due.objects(),
          due.bytes(),
          due.first().truncatedTo(ChronoUnit.SECONDS),
          due.last().truncatedTo(ChronoUnit.SECONDS));
    }
  }

  private void reportNewWorker(int index, WorkerStatus worker, ClusterOverview now) {
    if (now.facts().members().get(index).isPending()) {
      info(
          "worker-known", "Worker {} at {} is known but has not reported yet", index, worker.url());
    } else if (previousOverview.ownedSlotCount() == 0
        && !now.hasUnclaimedAssignments()
        && worker.slots() > 0) {
      info(
          "worker-back",
          "Worker {} at {} is back, with {} slots",
          index,
          worker.url(),
          worker.slots());
    } else {
      info("worker-joined", "Worker {} joined at {}", index, worker.url());
    }
  }

  private void reportLivenessChange(MemberFacts earlier, MemberFacts worker) {
    if (worker.isPending() || (worker.state() == earlier.state() && !earlier.isPending())) {
      return;
    }
    int index = worker.index();
    String since =
        Optional.ofNullable(worker.lastKnown().lastSeen())
            .map(time -> time.truncatedTo(ChronoUnit.SECONDS).toString())
            .orElse("this master started");
    if (worker.state() == MemberState.SUSPECT) {
      warn("worker-suspect", "Worker {} is suspect: no heartbeat since {}", index, since);
    } else if (worker.state() != MemberState.DOWN) {
      info(
          "worker-up",
          "Worker {} is up{}, at {}",
          index,
          earlier.isPending() ? "" : " again",
          worker.member().url());
    }
  }

  private void drainChanged(
      int index, WorkerStatus earlier, WorkerStatus worker, ClusterOverview now) {
    boolean drained = earlier != null && earlier.draining();
    int slots = worker.slots();
    if (worker.draining() && !drained) {
      info("drain-started", "Worker {} is being drained of {} slots", index, slots);
    } else if (drained && !worker.draining()) {
      info("drain-stopped", "Draining of worker {} was cancelled; it has {} slots", index, slots);
    }
    boolean hadSlots = earlier != null && (!drained || earlier.slots() > 0);
    if (worker.draining() && slots == 0 && hadSlots && now.ownedSlotCount() > 0) {
      info("drain-ended", "Worker {} is drained: it owns no slots", index);
    }
  }

  private void slotsChanged(ClusterOverview now) {
    if (previousOverview.ownedSlotCount() == 0 && now.ownedSlotCount() > 0) {
      if (now.hasUnclaimedAssignments()) {
        info(
            "slots-given",
            "{} slots were assigned to workers ({})",
            now.ownedSlotCount(),
            describeSlotsPerWorker(now));
      } else {
        warn(
            "slots-learned",
            "The master had no slot map, and learned the owners of {} slots from the workers",
            now.ownedSlotCount());
      }
    }
    if (now.areAllSlotsClaimed() && !previousOverview.areAllSlotsClaimed()) {
      info(
          "slots-claimed",
          "All {} slots are claimed by their owners ({})",
          SlotTable.SLOTS,
          describeSlotsPerWorker(now));
    } else if (previousOverview.areAllSlotsClaimed() && !now.areAllSlotsClaimed()) {
      warn("slots-unclaimed", "{}", MoveObstacles.whyNoSlotCanMove(now.facts()).orElse(null));
    }
  }

  private void membersChanged(Group group) {
    int id = group.id();
    Optional<Group> earlier = previousOverview.facts().snapshot().view().group(id);
    Set<PeerId> were = earlier.map(Group::peers).map(Set::copyOf).orElse(Set.of());
    Set<PeerId> are = Set.copyOf(group.peers());
    Set<PeerId> wereToCome = set(earlier.flatMap(Group::joining));
    Set<PeerId> wereToGo = set(earlier.flatMap(Group::leaving));
    Set<PeerId> areToCome = set(group.joining());
    Set<PeerId> areToGo = set(group.leaving());
    report(id, Sets.difference(were, are), "is no longer a member");
    if (earlier.isPresent()) {
      report(id, Sets.difference(are, were), "became a member");
    }
    report(id, Sets.difference(areToCome, wereToCome), "will become a member");
    report(id, Sets.difference(areToGo, wereToGo), "will leave");
    Set<PeerId> doNotCome = Sets.difference(Sets.difference(wereToCome, areToCome), are);
    report(id, doNotCome, "will not become a member after all");
    report(id, Sets.intersection(Sets.difference(wereToGo, areToGo), are), "remains a member");
  }

  private void leaderChanged(Group group) {
    int id = group.id();
    Optional<Integer> earlier =
        previousOverview.facts().snapshot().view().group(id).flatMap(Group::leader);
    group
        .leader()
        .filter(leader -> !earlier.equals(Optional.of(leader)))
        .ifPresent(leader -> info("group-leader", "Group {}: worker {} is the leader", id, leader));
  }

  private static Set<PeerId> set(Optional<PeerId> peer) {
    return peer.map(Set::of).orElse(Set.of());
  }

  private void report(int group, Set<PeerId> peers, String what) {
    peers.forEach(
        peer -> info("group-members", "Group {}: worker {} {}", group, peer.worker(), what));
  }

  /** How many slots each worker has, such as "worker 0: 512, worker 1: 512". */
  private static String describeSlotsPerWorker(ClusterOverview now) {
    return now.workers().entrySet().stream()
        .map(it -> "worker " + it.getKey() + ": " + it.getValue().slots())
        .collect(Collectors.joining(", "));
  }

  private void rebalanceChanged(ClusterOverview now) {
    Instant start = now.rebalanceStart();
    if (start == null) {
      return;
    }
    Rebalance rebalance = now.facts().snapshot().rebalance();
    boolean isNew = !start.equals(previousOverview.rebalanceStart());
    if (isNew) {
      info("rebalance-started", "A rebalance of {} slots started", rebalance.planned());
    }
    Instant end = now.rebalanceEnd();
    if (end != null && (isNew || !end.equals(previousOverview.rebalanceEnd()))) {
      info(
          "rebalance-ended",
          "The rebalance {}: {} of {} slots moved, {} bytes in {} s",
          rebalance.state() == RebalanceStatus.State.STOPPED ? "was stopped" : "ended",
          rebalance.doneMoveCount(now.facts().table()),
          rebalance.planned(),
          now.bytesMoved(),
          Duration.between(start, end).toMillis() / 1000.0);
    }
  }
}
