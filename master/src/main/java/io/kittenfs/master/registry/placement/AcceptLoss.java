package io.kittenfs.master.registry.placement;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import java.util.List;
import java.util.SortedSet;

/**
 * Assigns slots that no group claims to other groups, empty, and returns how many. Slots that were
 * claimed meanwhile stay where they are.
 */
public record AcceptLoss(List<Integer> slots, SortedSet<Integer> groups)
    implements RegistryCommand<Integer> {

  @Override
  public Applied<Integer> applyTo(RegistrySnapshot now) {
    List<Integer> lost = slots.stream().filter(slot -> !now.slots().isClaimed(slot)).toList();
    if (groups.isEmpty() || !groups.stream().allMatch(group -> now.leader(group).isPresent())) {
      throw new Refusal(
          ErrorCode.CONFLICT, "No worker that can take slots is up. Start one, then repeat this.");
    }
    return lost.isEmpty()
        ? now.answer(0)
        : now.reassigned(lost, groups).withNextVersion().answer(lost.size());
  }
}
