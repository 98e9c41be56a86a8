package io.kittenfs.master.events;

import com.google.common.collect.Maps;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.registry.Rebalance;
import io.kittenfs.master.registry.SlotAssignments;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * The state of a cluster at one time, with what {@link ClusterEvents} compares. Immutable.
 *
 * @param workers the workers that are not removed, by index
 * @param bytesMoved the bytes moved by the last rebalance, counted from the start of the master if
 *     that was later
 */
public record ClusterOverview(
    ClusterFacts facts, Map<Integer, WorkerStatus> workers, long bytesMoved) {
  public static ClusterOverview of(ClusterFacts facts, long bytesMoved) {
    return new ClusterOverview(
        facts, Maps.uniqueIndex(facts.statuses(), WorkerStatus::index), bytesMoved);
  }

  /**
   * Returns an overview without workers and slot owners, as after the master was cleared. The
   * session id stays the same.
   */
  public ClusterOverview withoutWorkersAndOwners() {
    return new ClusterOverview(
        new ClusterFacts(
            facts.session(), facts.snapshot().cleared(), new TreeMap<>(), facts.clocks()),
        Map.of(),
        0);
  }

  /** How many slots have an owner. */
  int ownedSlotCount() {
    return SlotTable.SLOTS - facts.table().slotCountOf(SlotTable.NO_OWNER);
  }

  /** Whether all slots were claimed by their owners. */
  boolean areAllSlotsClaimed() {
    return facts.snapshot().slots().isComplete();
  }

  /** Whether slots were assigned to groups that have not claimed them yet. */
  boolean hasUnclaimedAssignments() {
    SlotAssignments slots = facts.snapshot().slots();
    return slots.unclaimedSlots().anyMatch(slots::isAssigned);
  }

  /** When the last rebalance started; null if it has nothing to move. */
  Instant rebalanceStart() {
    Rebalance rebalance = facts.snapshot().rebalance();
    return rebalance.plannedMoveCount() == 0 ? null : rebalance.startedAt();
  }

  /**
   * When the last rebalance ended; null until every worker that is not down has sent a heartbeat
   * since, because only then are the figures complete.
   */
  Instant rebalanceEnd() {
    Instant end = facts.snapshot().rebalance().endedAt();
    boolean isKnown =
        end != null
            && workers.values().stream()
                .filter(worker -> worker.state() != MemberState.DOWN)
                .allMatch(worker -> worker.lastSeen() != null && !worker.lastSeen().isBefore(end));
    return isKnown ? end : null;
  }
}
