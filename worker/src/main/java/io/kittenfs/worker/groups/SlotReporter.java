package io.kittenfs.worker.groups;

import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.store.database.SlotOverview;
import io.kittenfs.store.database.SlotStatus;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.transfer.Slots;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.SlotReport;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the leader's reports to the master about the slots of a group. The last one is kept,
 * because most heartbeats repeat it. Safe for use by many threads.
 */
final class SlotReporter {
  private static final Logger LOGGER = LoggerFactory.getLogger(SlotReporter.class);

  private volatile List<SlotRange> lastLostSlots = List.of();
  private volatile CachedReport lastReport;

  /**
   * A cached report, with the inputs from which it was computed.
   *
   * @param overview compared by identity: each change makes a new one
   * @param view also compared by identity
   */
  private record CachedReport(
      SlotOverview overview, ClusterView view, Set<Integer> sendingTo, SlotReport report) {
    @SuppressWarnings("ReferenceEquality")
    boolean answersTheSameAs(CachedReport asked) {
      return overview == asked.overview && view == asked.view && sendingTo.equals(asked.sendingTo);
    }
  }

  /**
   * The present report.
   *
   * @param slots the slots of the group's store
   * @param view the worker's view of its cluster
   * @param destinationGroups the groups to which slots are moving or may soon move
   */
  SlotReport report(Group group, Slots slots, ClusterView view, Set<Integer> destinationGroups) {
    CachedReport asked =
        new CachedReport(slots.overview(), view, Set.copyOf(destinationGroups), null);
    CachedReport known = lastReport;
    if (known == null || !known.answersTheSameAs(asked)) {
      SlotReport fresh = buildReport(group, asked.overview(), view.slots(), destinationGroups);
      known = new CachedReport(asked.overview(), view, asked.sendingTo(), fresh);
      lastReport = known;
    }
    warnOfLoss(known.report().lost());
    return known.report();
  }

  private static SlotReport buildReport(
      Group reportingGroup,
      SlotOverview slots,
      SlotTable masterSlotTable,
      Set<Integer> destinationGroups) {
    int group = reportingGroup.id();
    SlotTable.Builder lost = SlotTable.EMPTY.toBuilder();
    if (!reportingGroup.isReplicated()) {
      // Only a solo group can lose slots, because it has a single disk. Begin with all slots that
      // the master's map gives it; the loop below removes those that the store knows.
      masterSlotTable
          .slotsOf(group)
          .forEach(slot -> lost.set(slot, group, masterSlotTable.epoch(slot)));
    }
    SlotTable.Builder released = SlotTable.EMPTY.toBuilder();
    Set<Integer> receivers = new TreeSet<>(destinationGroups);
    for (SlotStatus status : slots.all()) {
      int slot = status.slot();
      if (status.epoch() >= masterSlotTable.epoch(slot)) {
        lost.set(slot, SlotTable.NO_OWNER, 0);
      }
      if (status.isGivenAway() && status.epoch() > masterSlotTable.epoch(slot)) {
        // The master may not know yet that the other group received it.
        receivers.add(status.peer());
      }
      if (status.role() == SlotRole.RELEASED && masterSlotTable.group(slot) == group) {
        released.set(slot, group, masterSlotTable.epoch(slot));
      }
    }
    return new SlotReport(
        slots.owned(),
        lost.build().rangesOf(group),
        released.build().rangesOf(group),
        receivers,
        reportingGroup.isReplicated() ? group : null);
  }

  private void warnOfLoss(List<SlotRange> lost) {
    boolean isNews = !lost.equals(lastLostSlots);
    lastLostSlots = lost;
    if (isNews && !lost.isEmpty()) {
      LOGGER.warn(
          "The parts {} ([from, to, ownership number]) of the store belong to this disk"
              + " but are not on it. Restore its folder in cluster/, or accept the loss: GET"
              + " /rebalance at the store's main address shows how",
          lost);
    }
  }
}
