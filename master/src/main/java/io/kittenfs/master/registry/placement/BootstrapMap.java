package io.kittenfs.master.registry.placement;

import io.kittenfs.master.plan.Planner;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.registry.SlotAssignments;
import java.util.SortedSet;

/**
 * Assigns all slots to their first groups. Returns false, and does nothing, when slots have or had
 * a group, or when a known worker has not reported yet and may know the owners.
 */
public record BootstrapMap(SortedSet<Integer> groups) implements RegistryCommand<Boolean> {

  @Override
  public Applied<Boolean> applyTo(RegistrySnapshot snapshot) {
    boolean present = groups.stream().allMatch(group -> snapshot.leader(group).isPresent());
    if (groups.isEmpty()
        || !present
        || !snapshot.mayBootstrapMap()
        || !snapshot.everyWorkerReported()) {
      return snapshot.answer(false);
    }
    return snapshot
        .with(SlotAssignments.EMPTY.bootstrapped(Planner.assignAllSlotsEvenly(groups)))
        .withNextVersion()
        .answer(true);
  }
}
