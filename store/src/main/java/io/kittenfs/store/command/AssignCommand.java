package io.kittenfs.store.command;

import io.kittenfs.model.cluster.EpochSteps;
import io.kittenfs.store.record.GenerationState;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.record.SlotState;

/**
 * Makes the store the owner of a slot that has no other owner. The slot is empty, unless the store
 * owned it in an older epoch: then it keeps its records.
 *
 * @param slot the number of the slot
 * @param epoch the new epoch, higher than every known epoch of the slot
 */
public record AssignCommand(int slot, long epoch) implements StoreCommand<Void> {
  @Override
  public boolean takesSlot() {
    return true;
  }

  @Override
  public Void apply(StoreTransaction transaction) {
    SlotState state = transaction.view().slot(slot);
    if (state.role() == SlotRole.OWNED && state.epoch() == epoch) {
      return null;
    }
    if (state.role().isLeaving() || state.epoch() >= epoch) {
      throw state.conflict(slot, "be assigned with ownership number " + epoch);
    }
    if (state.role() == SlotRole.OWNED) {
      transaction.putSlot(slot, state.withEpoch(epoch).withMove(0, SlotState.NO_GROUP));
      return null;
    }
    if (state.role() != SlotRole.NONE) {
      transaction.dropGeneration(slot, state.generation());
    }
    if (epoch >= EpochSteps.INCREASE_WITH_REMAINING_DATA) {
      transaction.gaps().recordUnknownLoss();
    }
    transaction.reportSlotArrival(slot);
    transaction.putSlot(
        slot,
        transaction
            .withNewGeneration(slot, state, GenerationState.Status.VISIBLE)
            .withRole(SlotRole.OWNED)
            .withEpoch(epoch)
            .withMove(0, SlotState.NO_GROUP));
    return null;
  }
}
