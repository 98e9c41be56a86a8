package io.kittenfs.store.command;

import io.kittenfs.model.KeyHash;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoredRecord;
import java.util.List;
import java.util.Optional;

/**
 * Deletes expired keys; in a bucket with versions, their values stay as old versions. Returns
 * whether all these keys are gone for every later read. To guarantee that, the command allocates a
 * new version number, which keeps the time of this slot from going back to before the expiry.
 *
 * @param slot the slot of all these keys
 * @param hashes the hashes of the keys; keys that have not expired stay
 * @param nowMillis the leader's clock, in milliseconds since 1970
 */
public record ExpireCommand(int slot, List<KeyHash> hashes, long nowMillis)
    implements StoreCommand<Boolean> {

  @Override
  public Boolean apply(StoreTransaction transaction) {
    SlotState state = transaction.view().requireOwned(slot);
    ExpiryTime time = transaction.view().expiryTime(nowMillis);
    boolean gone = true;
    boolean expired = false;
    for (KeyHash hash : hashes) {
      Optional<StoredRecord> record = transaction.view().record(slot, state.generation(), hash);
      if (record.isPresent() && time.hasExpired(record.get())) {
        if (!expired) {
          transaction.nextVersion(time.millis());
        }
        expired = true;
        // The copy of a frozen slot at the destination is already complete. The record stays here,
        // and expires there as well.
        if (state.role() != SlotRole.FROZEN) {
          transaction
              .newHistory(slot, record.get().metadata().key(), record, time, WriteContext.NONE)
              .delete(transaction.view().lastVersion().version());
        }
      } else {
        gone &= record.isEmpty();
      }
    }

    return gone;
  }
}
