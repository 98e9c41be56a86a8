package io.kittenfs.store.command;

import io.kittenfs.model.KeyHash;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;

/**
 * Changes the value of one key within a command. Each value that it displaces goes to {@link
 * #retire}.
 */
final class History {
  private final StoreTransaction transaction;
  private final StoreView view;
  private final int slot;
  private final int generation;
  private final KeyHash hash;
  private final ExpiryTime time;

  /** The record of the key when the command began, even if it has expired. */
  private final Optional<StoredRecord> row;

  History(StoreTransaction transaction, int slot, SlotState state, KeyHash hash, ExpiryTime time) {
    this.transaction = transaction;
    this.view = transaction.view();
    this.slot = slot;
    this.generation = state.generation();
    this.hash = hash;
    this.time = time;
    this.row = view.record(slot, generation, hash);
  }

  Optional<StoredRecord> row() {
    return row;
  }

  /** The value that readers find. */
  Optional<StoredRecord> present() {
    return row.filter(record -> !time.isOver(record));
  }

  /** Makes a record the present value. Its version is that of the change. */
  void store(StoredRecord record) {
    transaction.write(slot, generation, hash, row, record);
    present().ifPresent(value -> retire(value, record.metadata().version()));
  }

  /** Removes the {@link #row}, which must exist. */
  void delete(long version) {
    transaction.remove(slot, generation, hash, row.orElseThrow());
    present().ifPresent(value -> retire(value, version));
  }

  /**
   * Keeps a displaced value, if the command asks for that, instead of the one that is kept for its
   * key now. A held one stays; holding it again restarts its time.
   *
   * @param version that of the change, which shows when it happened
   */
  private void retire(StoredRecord value, long version) {
    if (!transaction.keeps()) {
      return;
    }
    Optional<StoredRecord> held = view.held(slot, generation, hash);
    if (held.isPresent()) {
      if (transaction.holds()) {
        transaction.writeKeepingValue(
            slot, Layer.HELD.in(generation), hash, held.get(), held.get().withVersion(version));
      }
      return;
    }
    if (transaction.holds()) {
      transaction.remove(Layer.KEPT, slot, generation, hash);
    }
    transaction.put(
        transaction.holds() ? Layer.HELD : Layer.KEPT,
        slot,
        generation,
        hash,
        value.withVersion(version));
    value.blob().ifPresent(transaction::forgetDeadBlob);
  }
}
