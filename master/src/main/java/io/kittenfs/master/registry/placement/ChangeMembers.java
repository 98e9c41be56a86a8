package io.kittenfs.master.registry.placement;

import io.kittenfs.master.registry.GroupRow;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.PeerId;
import java.util.Objects;
import java.util.Optional;

/**
 * Plans a change of the members of a replicated group, or cancels it. Returns false, and does
 * nothing, when another change is planned by now, or when this one is impossible.
 *
 * @param group the id of the group
 * @param before the present planned change; null for none
 * @param after the new planned change; null for none
 */
public record ChangeMembers(int group, Group.Change before, Group.Change after)
    implements RegistryCommand<Boolean> {

  @Override
  public Applied<Boolean> applyTo(RegistrySnapshot snapshot) {
    GroupRow row = snapshot.groupRow(group).orElse(null);
    if (row == null
        || !Objects.equals(row.group().change(), before)
        || (after != null && !isPossible(snapshot, row.group()))) {
      return snapshot.answer(false);
    }
    return snapshot.with(row.with(row.group().withChange(after))).withNextVersion().answer(true);
  }

  private boolean isPossible(RegistrySnapshot snapshot, Group currentGroup) {
    return (after.remove() == null || canMemberLeave(currentGroup))
        && (after.add() == null || canMemberJoin(snapshot, currentGroup));
  }

  /**
   * Whether the member can leave. The group must have at least its full number of members, so that
   * a planned change never leaves it two members short.
   */
  private boolean canMemberLeave(Group currentGroup) {
    return currentGroup.peers().contains(after.remove())
        && currentGroup.peers().size() >= currentGroup.copies();
  }

  private boolean canMemberJoin(RegistrySnapshot snapshot, Group currentGroup) {
    PeerId joiner = after.add();
    boolean isItsOwnSuccessor =
        after.remove() != null && after.remove().worker() == joiner.worker();
    return currentGroup.peers().size() <= currentGroup.copies()
        && !currentGroup.peers().contains(joiner)
        && (isItsOwnSuccessor || !currentGroup.members().contains(joiner.worker()))
        && snapshot.voter(joiner.worker()).equals(Optional.of(joiner));
  }
}
