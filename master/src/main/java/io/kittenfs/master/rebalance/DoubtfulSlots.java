package io.kittenfs.master.rebalance;

import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.plan.Move;
import io.kittenfs.model.SlotRange;
import io.kittenfs.model.SlotTable;
import io.kittenfs.wire.ReplicaContents;
import java.util.List;
import java.util.stream.Stream;

/**
 * The slots for which a copy and the master disagree, or that were moving. If the group continues
 * with that copy, it has no data or old data for them. Immutable.
 *
 * @param missing slots of the group that the copy does not have; they start empty
 * @param elsewhere slots that the copy has but another group claims; that group keeps them
 * @param moving slots that may be moving to another group; they end up there, or stay
 */
public record DoubtfulSlots(List<Integer> missing, List<Integer> elsewhere, List<Integer> moving) {
  /** Copies the lists. */
  public DoubtfulSlots {
    missing = List.copyOf(missing);
    elsewhere = List.copyOf(elsewhere);
    moving = List.copyOf(moving);
  }

  static DoubtfulSlots of(ClusterFacts facts, int group, ReplicaContents.Stored copy) {
    SlotTable table = facts.table();
    List<Integer> owned =
        copy.owned().stream().flatMap(SlotRange::each).map(SlotRange::from).toList();
    return new DoubtfulSlots(
        table.slotsOf(group).filter(slot -> !owned.contains(slot)).boxed().toList(),
        owned.stream().filter(slot -> table.group(slot) != group).toList(),
        Stream.concat(
                copy.leaving().stream(),
                facts.snapshot().movesLeftOf(group).stream().map(Move::slot))
            .distinct()
            .sorted()
            .toList());
  }
}
