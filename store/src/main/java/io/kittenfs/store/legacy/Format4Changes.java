package io.kittenfs.store.legacy;

import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.command.History;
import io.kittenfs.store.command.KeyChange;
import io.kittenfs.store.command.StoreTransaction;
import io.kittenfs.store.command.WriteContext;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;

/** The deletion and the undo of 1.0.0 and earlier builds. A {@link LegacyWrite} applies them. */
public final class Format4Changes {
  private Format4Changes() {}

  /**
   * Deletes a key if the condition holds. Unless the deleted value is kept for undo, an earlier
   * value that was kept for the key is deleted, too.
   */
  public record Delete(
      int slot, KeyHash hash, Precondition condition, long nowMillis, WriteContext context)
      implements KeyChange {
    @Override
    public Optional<Metadata> change(StoreTransaction transaction) {
      SlotState state = transaction.view().requireWritable(slot);
      ExpiryTime time = transaction.view().expiryTime(nowMillis);
      Optional<StoredRecord> before = transaction.view().record(slot, state.generation(), hash);
      Optional<History> history =
          before.map(record ->
              transaction.newHistory(slot, record.metadata().key(), before, time, context));
      Optional<Metadata> present = history.flatMap(History::present).map(StoredRecord::metadata);
      condition.require(present);

      Optional<StoredRecord> held =
          transaction.view().record(Layer.HELD, slot, state.generation(), hash);
      if (context.holds() && present.isPresent()) {
        Format4History.requireNoOtherHeldValue(held, present.get());
      }
      Optional<StoredRecord> forgotten =
          context.keeps()
              ? Optional.empty()
              : transaction.remove(
                  held.isPresent() ? Layer.HELD : Layer.KEPT, slot, state.generation(), hash);
      if (history.isPresent()) {
        history.get().delete(transaction.nextVersion(time.millis()));
      } else if (forgotten.isPresent()) {
        transaction.logChange(slot, state, hash);
      }
      return present.or(() -> forgotten.map(StoredRecord::metadata));
    }
  }

  /**
   * Brings back the value that a key had before it was last deleted or replaced, and keeps the
   * present value in its place. Returns the new metadata; empty if nothing is kept for the key.
   *
   * @param context keeps the present value for undo
   */
  public record Undo(
      int slot, KeyHash hash, Precondition condition, long nowMillis, WriteContext context)
      implements KeyChange {
    @Override
    public Optional<Metadata> change(StoreTransaction transaction) {
      StoreView view = transaction.view();
      int generation = view.requireWritable(slot).generation();
      ExpiryTime time = view.expiryTime(nowMillis);
      condition.require(
          view.record(slot, generation, hash)
              .filter(record -> !time.hasExpired(record))
              .map(StoredRecord::metadata));

      Layer layer =
          view.record(Layer.KEPT, slot, generation, hash).isPresent() ? Layer.KEPT : Layer.HELD;
      Optional<StoredRecord> kept =
          view.record(layer, slot, generation, hash).filter(record -> !time.hasExpired(record));
      if (kept.isEmpty()) {
        return Optional.empty();
      }
      History history = History.of(transaction, slot, kept.get().metadata().key(), nowMillis);
      StoredRecord restored = kept.get().withVersion(transaction.nextVersion(nowMillis));
      transaction.usage().enforceQuotas();
      transaction.remove(layer, slot, generation, hash);
      return Optional.of(history.store(restored, true).metadata());
    }
  }
}
