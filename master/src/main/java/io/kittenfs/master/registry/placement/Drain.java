package io.kittenfs.master.registry.placement;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.master.registry.MemberRecord;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.wire.cluster.RebalanceStatus;
import java.time.Instant;
import java.util.SortedSet;

/**
 * Starts or cancels the draining of a worker: its slots and its copies of replicated groups move to
 * other workers. Requests a new plan of the rebalance if anything changes.
 *
 * @param index the index of the worker
 * @param available the groups that can take slots now
 * @param now the time of the request
 */
public record Drain(int index, boolean draining, SortedSet<Integer> available, Instant now)
    implements RegistryCommand<Void> {

  @Override
  public Applied<Void> applyTo(RegistrySnapshot before) {
    MemberRecord member = before.requireWorker(index);
    boolean isToGoOn = draining && before.rebalance().state() == RebalanceStatus.State.STOPPED;
    if (member.draining() == draining && !isToGoOn) {
      return before.answer(null);
    }
    if (draining
        && before.view().groups().stream().allMatch(Group::isDissolved)
        && available.stream().noneMatch(group -> before.canGroupTakeSlotsFrom(index, group))) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "No other disk is up to take the objects of disk "
              + index
              + ". Start one, or cancel the draining of another with `kittenfs cluster drain INDEX --cancel`.");
    }
    return before.with(member.withDraining(draining)).withNewPlanRequested(now).answer(null);
  }
}
