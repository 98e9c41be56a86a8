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

  private volatile List<SlotRange> lastLost = List.of();
  private volatile Report last;

  /**
   * A cached report, with the inputs from which it was computed.
   *
   * @param overview compared by identity: each change makes a new one
   * @param view also compared by identity
   */
  private record Report(
      SlotOverview overview, ClusterView view, Set<Integer> sendingTo, SlotReport report) {
    @SuppressWarnings("ReferenceEquality")
    boolean answersTheSameAs(Report asked) {
      return overview == asked.overview && view == asked.view && sendingTo.equals(asked.sendingTo);
    }
  }

  /**
   * The present report.
   *
   * @param slots the slots of the group's store
   * @param view the worker's view of its cluster
   * @param sendingTo the groups to which slots are moving or may soon move
   */
  SlotReport report(Group group, Slots slots, ClusterView view, Set<Integer> sendingTo) {
    Report asked = new Report(slots.overview(), view, Set.copyOf(sendingTo), null);
    Report known = last;
    if (known == null || !known.answersTheSameAs(asked)) {
      SlotReport fresh = buildReport(group, asked.overview(), view.slots(), sendingTo);
      known = new Report(asked.overview(), view, asked.sendingTo(), fresh);
      last = known;
    }
    warnOfLoss(known.report().lost());
    return known.report();
  }

  private static SlotReport buildReport(
      Group of, SlotOverview slots, SlotTable told, Set<Integer> sendingTo) {
    int group = of.id();
    SlotTable.Builder lost = SlotTable.EMPTY.change();
    if (!of.isReplicated()) {
      // Only a solo group can lose slots, because it has a single disk. Begin with all slots that
      // the master's map gives it; the loop below removes those that the store knows.
      told.slotsOf(group).forEach(slot -> lost.set(slot, group, told.epoch(slot)));
    }
    SlotTable.Builder released = SlotTable.EMPTY.change();
    Set<Integer> receivers = new TreeSet<>(sendingTo);
    for (SlotStatus status : slots.all()) {
      int slot = status.slot();
      if (status.epoch() >= told.epoch(slot)) {
        lost.set(slot, SlotTable.NOBODY, 0);
      }
      if (status.isGivenAway() && status.epoch() > told.epoch(slot)) {
        // The master may not know yet that the other group received it.
        receivers.add(status.peer());
      }
      if (status.role() == SlotRole.RELEASED && told.group(slot) == group) {
        released.set(slot, group, told.epoch(slot));
      }
    }
    return new SlotReport(
        slots.owned(),
        lost.build().rangesOf(group),
        released.build().rangesOf(group),
        receivers,
        of.isReplicated() ? group : null);
  }

  private void warnOfLoss(List<SlotRange> lost) {
    boolean isNews = !lost.equals(lastLost);
    lastLost = lost;
    if (isNews && !lost.isEmpty()) {
      LOGGER.warn(
          "Slots {} ([from, to, epoch]) belong to this worker but are not on its disk. Restore the"
              + " directory of its cluster store, or accept the loss: GET /rebalance on the master"
              + " shows how",
          lost);
    }
  }
}
