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
 * new metadata; empty if nothing is kept for the key. In format 5, {@link RestoreCommand} does
 * this.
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
    Optional<StoredRecord> before = transaction.view().record(slot, generation, hash);
    condition.require(before.filter(record -> !time.isOver(record)).map(StoredRecord::metadata));
    Optional<StoredRecord> kept =
        transaction
            .view()
            .record(Layer.KEPT, slot, generation, hash)
            .or(() -> transaction.view().held(slot, generation, hash))
            .filter(record -> !time.isOver(record));
    if (kept.isEmpty()) {
      return Optional.empty();
    }
    History history =
        History.of(
            transaction.with(Retention.ofFormat4(Layer.KEPT)),
            slot,
            kept.get().metadata().key(),
            nowMillis);
    StoredRecord restored = kept.get().withVersion(transaction.nextVersion(nowMillis));
    transaction.usage().obeyQuotas();
    transaction.remove(
        transaction.view().record(Layer.KEPT, slot, generation, hash).isPresent()
            ? Layer.KEPT
            : Layer.HELD,
        slot,
        generation,
        hash);
    return Optional.of(history.store(restored, true).metadata());
  }
}
