package io.kittenfs.store.command;

import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.Mark;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;

/**
 * Deletes a key if the condition holds. This takes a version, so that a value that is put later,
 * here or where the slot has moved to, has a higher version than the deleted one. Unless the value
 * is to be kept, a value that was kept for the key before is deleted, too.
 *
 * @param slot the slot of the key
 * @param hash the hash of the key
 * @param condition must hold, or the key is not deleted
 * @param nowMillis the leader's clock, in milliseconds since 1970
 */
public record DeleteCommand(int slot, KeyHash hash, Precondition condition, long nowMillis)
    implements StoreCommand<Optional<Metadata>> {

  @Override
  public Optional<Metadata> apply(StoreTransaction transaction) {
    SlotState state = transaction.view().writable(slot);
    ExpiryTime time = transaction.view().time(nowMillis);
    History history = new History(transaction, slot, state, hash, time);
    Optional<StoredRecord> before = history.row();
    Optional<Metadata> present = history.present().map(StoredRecord::metadata);
    condition.require(present);
    if (transaction.holds() && present.isPresent()) {
      HoldingCommand.requireRoom(
          transaction.view().held(slot, state.generation(), hash), present.get());
    }
    Optional<StoredRecord> forgotten =
        transaction.keeps()
            ? Optional.empty()
            : transaction.removeKept(slot, state.generation(), hash);
    if (before.isPresent()) {
      history.delete(transaction.nextVersion(time.millis()));
      transaction.changed(
          slot,
          state,
          hash,
          before.get().metadata().key(),
          present.isPresent() ? Mark.DELETED : Mark.EXPIRED,
          time.millis());
    } else if (forgotten.isPresent()) {
      transaction.logChange(slot, state, hash);
    }
    return present.or(() -> forgotten.map(StoredRecord::metadata));
  }
}
