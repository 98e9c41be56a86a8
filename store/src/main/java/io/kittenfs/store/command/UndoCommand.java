package io.kittenfs.store.command;

import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;

/**
 * Brings back the value that a key had before it was last deleted or replaced, with its fields and
 * times, and keeps the present value in its place. So a second undo reverts the first. Returns the
 * new metadata; empty if nothing is kept for the key.
 *
 * @param slot the slot of the key
 * @param hash the hash of the key
 * @param condition must hold for the present value, or nothing changes
 * @param nowMillis the leader's clock, in milliseconds since 1970
 */
public record UndoCommand(int slot, KeyHash hash, Precondition condition, long nowMillis)
    implements StoreCommand<Optional<Metadata>> {

  @Override
  public Optional<Metadata> apply(StoreTransaction transaction) {
    SlotState state = transaction.view().writable(slot);
    ExpiryTime time = transaction.view().time(nowMillis);
    int generation = state.generation();
    History history = new History(transaction.keepingIn(Layer.KEPT), slot, state, hash, time);
    condition.require(history.present().map(StoredRecord::metadata));
    Optional<StoredRecord> kept =
        transaction
            .view()
            .record(Layer.KEPT, slot, generation, hash)
            .or(() -> transaction.view().held(slot, generation, hash))
            .filter(record -> !time.isOver(record));
    if (kept.isEmpty()) {
      return Optional.empty();
    }
    long version = transaction.nextVersion(nowMillis);
    StoredRecord restored = kept.get().withVersion(version);
    transaction.usage().obeyQuotas();
    transaction.removeKept(slot, generation, hash);
    history.store(restored);
    restored.blob().ifPresent(transaction::forgetDeadBlob);
    transaction.changed(slot, state, hash, restored.metadata().key());
    return Optional.of(restored.metadata());
  }
}
