package io.kittenfs.master.registry.placement;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.master.registry.MemberRecord;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.cluster.Group;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Removes a worker and its solo group for good, and leaves a tombstone. Returns how many slots were
 * assigned to other groups.
 *
 * @param index the index of the worker
 * @param discard whether the slots of its group are assigned to others, empty; otherwise a worker
 *     with slots is not removed
 * @param available the groups that can take slots now
 */
public record Remove(int index, boolean discard, SortedSet<Integer> available)
    implements RegistryCommand<Integer> {

  @Override
  public Applied<Integer> applyTo(RegistrySnapshot now) {
    MemberRecord member = now.requireWorker(index);
    requireNoMemberOfGroups(now);
    List<Integer> slots = now.slots().table().slotsOf(Group.solo(index).id()).boxed().toList();
    if (!slots.isEmpty() && !discard) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "Worker "
              + index
              + " owns "
              + slots.size()
              + " slots. POST /workers/"
              + index
              + "/drain moves them to other workers; ?discard=true deletes them with all their"
              + " keys.");
    }
    return (slots.isEmpty() ? now : now.reassigned(slots, successors(now)))
        .with(member.tombstone())
        .with(now.rebalance().reactivated())
        .withNextVersion()
        .answer(slots.size());
  }

  /**
   * Refuses the removal while replicated groups need copies of the worker. A discarded worker may
   * be a member of groups that own no slots and are for another number of copies.
   */
  private void requireNoMemberOfGroups(RegistrySnapshot now) {
    List<Integer> ids =
        now.view().groups().stream()
            .filter(group -> group.involves(index))
            .filter(group -> !discard || isNeeded(now, group))
            .map(Group::id)
            .toList();
    if (!ids.isEmpty()) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "Worker "
              + index
              + " has copies of the replicated groups "
              + ids
              + ". POST /workers/"
              + index
              + "/drain moves them to other workers; remove it after that.");
    }
  }

  private static boolean isNeeded(RegistrySnapshot now, Group group) {
    return now.slots().table().count(group.id()) > 0 || group.copies() == now.cluster().copies();
  }

  /** The available groups that other workers lead. */
  private SortedSet<Integer> successors(RegistrySnapshot now) {
    SortedSet<Integer> successors = new TreeSet<>(available);
    successors.removeIf(group -> !now.takesSlotsFrom(index, group));
    if (successors.isEmpty()) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "No other worker is up to take the slots of worker " + index + ". Start one first.");
    }
    return successors;
  }
}
