package io.kittenfs.master.rebalance;

import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.registry.SlotAssignments;
import io.kittenfs.model.cluster.Group;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The slots that no group claims, divided into lost ones and those that a worker may still have.
 * Immutable.
 *
 * @param lost the slots that no worker can still have
 * @param holders the workers that may still have slots that seem lost
 */
record UnclaimedSlots(List<Integer> lost, SortedSet<Integer> holders) {
  /** Checks each slot that its group has not claimed. */
  static UnclaimedSlots of(ClusterFacts facts) {
    SlotAssignments slots = facts.snapshot().slots();
    List<Integer> lost =
        slots.unclaimedSlots().filter(slot -> isLost(facts, slot)).boxed().toList();
    TreeSet<Integer> holders = new TreeSet<>(facts.pendingWorkers());
    if (!lost.isEmpty() || !slots.unclaimedSlots().allMatch(slots::isAssigned)) {
      // A slot may have moved to a group that cannot report it at the moment.
      facts.groups().stream()
          .filter(group -> facts.hasMajority(group) && !facts.hasReportingLeader(group))
          .flatMap(group -> group.members().stream())
          .filter(worker -> !facts.isDown(worker))
          .forEach(holders::add);
    }
    return new UnclaimedSlots(lost, holders);
  }

  /**
   * Whether a slot is lost: its group has no majority, or has a leader that does not claim the
   * slot.
   */
  private static boolean isLost(ClusterFacts facts, int slot) {
    Optional<Group> group =
        facts.snapshot().view().group(facts.table().group(slot)).filter(facts::hasMajority);
    return group.isEmpty()
        || (facts.hasReportingLeader(group.get()) && !facts.snapshot().slots().isAssigned(slot));
  }
}
