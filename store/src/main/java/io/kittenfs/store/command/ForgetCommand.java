package io.kittenfs.store.command;

import io.kittenfs.model.KeyHash;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoredRecord;
import java.util.List;
import java.util.Optional;

/**
 * Removes records that are no longer needed from one layer of a slot: records whose retention time
 * has passed, or webhook events that were delivered.
 *
 * @param slot the slot of all these records
 * @param layer not {@link Layer#VALUES}
 * @param hashes their addresses
 * @param upToMillis records that were written later stay; in milliseconds since 1970
 */
public record ForgetCommand(int slot, Layer layer, List<KeyHash> hashes, long upToMillis)
    implements StoreCommand<Void> {
  @Override
  public Void apply(StoreTransaction transaction) {
    SlotState state = transaction.view().requireOwned(slot);
    boolean isExact = transaction.mustMoveExactly(layer);
    if (isExact && state.role() == SlotRole.FROZEN) {
      return null;
    }
    for (KeyHash hash : hashes) {
      Optional<StoredRecord> old =
          transaction
              .view()
              .record(layer, slot, state.generation(), hash)
              .filter(it -> it.metadata().written().toEpochMilli() <= upToMillis);
      if (old.isPresent()) {
        transaction.remove(layer, slot, state.generation(), hash);
        if (layer == Layer.MARKS && state.horizon() > 0) {
          state = state.withHorizon(Math.max(state.horizon(), old.get().metadata().version()));
          transaction.putSlot(slot, state);
        } else if (isExact || layer == Layer.HELD) {
          transaction.logChange(slot, state, hash);
        }
      }
    }
    return null;
  }
}
