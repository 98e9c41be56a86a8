package io.kittenfs.store.command;

import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.record.SlotState;
import java.util.List;

/**
 * Removes slots from a store that still owns them in an outdated epoch. Other slots do not change.
 *
 * @param ranges the slots, with the epochs since which another group owns them
 */
public record RevokeCommand(List<SlotRange> ranges) implements StoreCommand<Void> {
  @Override
  public Void apply(StoreTransaction transaction) {
    for (SlotRange range : ranges) {
      for (int slot = range.from(); slot <= range.to(); slot++) {
        revoke(transaction, slot, range.epoch());
      }
    }
    return null;
  }

  private static void revoke(StoreTransaction transaction, int slot, long epoch) {
    SlotState state = transaction.view().slot(slot);
    if (state.role().isOwner() && state.epoch() < epoch) {
      transaction.dropGeneration(slot, state.generation());
      transaction.putSlot(
          slot, state.withRole(SlotRole.NONE).withEpoch(epoch).withMove(0, SlotState.NO_GROUP));
    }
  }
}
