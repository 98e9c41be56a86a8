package io.kittenfs.store.command;

import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;

/**
 * Deletes a key if the condition holds, in a cluster that does not know {@link RemoveCommand} yet.
 * This takes a version, so that a value that is put later, here or where the slot has moved to, has
 * a higher version than the deleted one. Unless the value is to be kept, a value that was kept for
 * the key before is deleted, too.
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
    Optional<StoredRecord> before = transaction.view().record(slot, state.generation(), hash);
    Optional<History> history =
        before.map(record -> new History(transaction, slot, record.metadata().key(), before, time));
    Optional<Metadata> present = history.flatMap(History::present).map(StoredRecord::metadata);
    condition.require(present);
    Retention retention = transaction.retention();
    if (retention.holds() && present.isPresent()) {
      HoldingCommand.requireRoom(
          transaction.view().held(slot, state.generation(), hash), present.get());
    }

    Optional<StoredRecord> forgotten =
        retention.keeps()
            ? Optional.empty()
            : transaction.removeKept(slot, state.generation(), hash);
    if (history.isPresent()) {
      history.get().delete(transaction.nextVersion(time.millis()));
    } else if (forgotten.isPresent()) {
      transaction.logChange(slot, state, hash);
    }
    return present.or(() -> forgotten.map(StoredRecord::metadata));
  }
}
