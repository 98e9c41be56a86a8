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
  public Applied<Integer> applyTo(RegistrySnapshot snapshot) {
    MemberRecord member = snapshot.requireWorker(index);
    requireNoMemberOfGroups(snapshot);
    List<Integer> slots = snapshot.slots().table().slotsOf(Group.solo(index).id()).boxed().toList();
    if (!slots.isEmpty() && !discard) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "Disk "
              + index
              + " owns "
              + slots.size()
              + " parts of the store. POST /workers/"
              + index
              + "/drain moves them to other disks; ?discard=true deletes them with all their objects.");
    }
    return (slots.isEmpty() ? snapshot : snapshot.reassigned(slots, successors(snapshot)))
        .with(member.tombstone())
        .with(snapshot.rebalance().reactivated())
        .withNextVersion()
        .answer(slots.size());
  }

  /**
   * Refuses the removal while replicated groups need copies of the worker. A discarded worker may
   * be a member of groups that own no slots and are for another number of copies.
   */
  private void requireNoMemberOfGroups(RegistrySnapshot snapshot) {
    List<Integer> ids =
        snapshot.view().groups().stream()
            .filter(group -> group.involves(index))
            .filter(group -> !discard || isNeeded(snapshot, group))
            .map(Group::id)
            .toList();
    if (!ids.isEmpty()) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "Disk "
              + index
              + " has copies in the disk sets "
              + ids
              + ". POST /workers/"
              + index
              + "/drain moves them to other disks; remove it after that.");
    }
  }

  private static boolean isNeeded(RegistrySnapshot snapshot, Group group) {
    return snapshot.slots().table().slotCountOf(group.id()) > 0
        || group.copies() == snapshot.cluster().copies();
  }

  /** The available groups that other workers lead. */
  private SortedSet<Integer> successors(RegistrySnapshot snapshot) {
    SortedSet<Integer> successors = new TreeSet<>(available);
    successors.removeIf(group -> !snapshot.canGroupTakeSlotsFrom(index, group));
    if (successors.isEmpty()) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "No other disk is up to take the objects of disk " + index + ". Start one first.");
    }
    return successors;
  }
}
