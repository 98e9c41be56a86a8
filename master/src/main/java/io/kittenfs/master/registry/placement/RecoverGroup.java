package io.kittenfs.master.registry.placement;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.master.registry.GroupRow;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.PeerId;
import java.util.UUID;

/**
 * Recovers a replicated group with the copy of one member. The group gets a new id, so that the
 * other copies are ignored, and owns the slots that it claims afterwards.
 *
 * @param before the group at the time of the decision
 * @param member the member whose copy is used: a present one, or one from before an earlier
 *     recovery
 * @param name the new id of the group
 */
public record RecoverGroup(Group before, PeerId member, UUID name)
    implements RegistryCommand<Void> {

  @Override
  public Applied<Void> applyTo(RegistrySnapshot snapshot) {
    boolean isSame =
        snapshot
            .groupRow(before.id())
            .map(GroupRow::group)
            .filter(group -> group.uuid().equals(before.uuid()))
            .filter(group -> group.peers().equals(before.peers()))
            .isPresent();
    if (!isSame) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "The members of group " + before.id() + " have changed meanwhile. See GET /groups.");
    }
    return snapshot
        .with(snapshot.slots().withClaimsUnconfirmed(before.id()))
        .with(GroupRow.created(before.recovered(name, member)))
        .withNextVersion()
        .answer(null);
  }
}
