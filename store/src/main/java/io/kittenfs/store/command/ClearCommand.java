package io.kittenfs.store.command;

import io.kittenfs.store.record.GenerationState;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.record.SlotState;

/**
 * Empties a slot by starting a new generation (a fresh set of rows for the slot), and returns the
 * number of keys that were removed. Returns 0 if this store does not own the slot.
 *
 * @param slot the number of the slot
 */
public record ClearCommand(int slot) implements StoreCommand<Long> {
  @Override
  public Long apply(StoreTransaction transaction) {
    SlotState state = transaction.view().slot(slot);
    if (!state.role().isOwner()) {
      return 0L;
    }
    if (state.role() != SlotRole.OWNED) {
      throw state.conflict(slot, "be cleared");
    }
    long keys = transaction.view().counters(slot).keys();
    if (keys > 0 || transaction.view().recordsInOtherLayers(slot) > 0) {
      transaction.dropOwnedGeneration(slot, state.generation());
      transaction.putSlot(
          slot, transaction.withNewGeneration(slot, state, GenerationState.Status.VISIBLE));
    }
    return keys;
  }
}
