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
  public Applied<Integer> applyTo(RegistrySnapshot snapshot) {
    List<Integer> lost = slots.stream().filter(slot -> !snapshot.slots().isClaimed(slot)).toList();
    if (groups.isEmpty()
        || !groups.stream().allMatch(group -> snapshot.leader(group).isPresent())) {
      throw new Refusal(
          ErrorCode.CONFLICT, "No disk that can take objects is up. Add one, then repeat this.");
    }
    return lost.isEmpty()
        ? snapshot.answer(0)
        : snapshot.reassigned(lost, groups).withNextVersion().answer(lost.size());
  }
}
