package io.kittenfs.store.legacy;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Origin;
import io.kittenfs.store.command.History;
import io.kittenfs.store.command.StoreTransaction;
import io.kittenfs.store.command.WriteContext;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;

/** A history with one former value at most, which has no origin and lies under the key's hash. */
final class Format4History extends History {
  private final StoreTransaction transaction;
  private final int slot;
  private final KeyHash hash;
  private final WriteContext context;

  Format4History(
      StoreTransaction transaction,
      int slot,
      Key key,
      Optional<StoredRecord> row,
      ExpiryTime time,
      WriteContext context) {
    super(transaction, slot, key, row, time, context);
    this.transaction = transaction;
    this.slot = slot;
    this.hash = key.hash();
    this.context = context;
  }

  private int generation() {
    return transaction.view().slot(slot).generation();
  }

  private Optional<StoredRecord> held() {
    return transaction.view().record(Layer.HELD, slot, generation(), hash);
  }

  @Override
  protected void requireSafePut(boolean willExpire) {
    if (present().isPresent()) {
      super.requireSafePut(willExpire);
      requireNoOtherHeldValue(held(), present().get().metadata());
    }
  }

  /** Refuses a change that would need a second held value for its key. */
  static void requireNoOtherHeldValue(Optional<StoredRecord> held, Metadata present) {
    if (held.isPresent() && !isSame(held.get().metadata(), present)) {
      throw new Refusal(
          ErrorCode.CONFLICT, "Another value of this key is still held. Nothing was changed.");
    }
  }

  private static boolean isSame(Metadata one, Metadata other) {
    return one.digest().equals(other.digest())
        && one.fields().equals(other.fields())
        && one.expires().equals(other.expires());
  }

  @Override
  protected Origin newOrigin(long version, boolean isRestored) {
    return super.newOrigin(version, false);
  }

  /** A value that is already held stays instead, and a write that holds restarts its time. */
  @Override
  protected void keep(StoredRecord value, long version) {
    Optional<StoredRecord> held = held();
    if (held.isEmpty()) {
      if (context.holds()) {
        transaction.remove(Layer.KEPT, slot, generation(), hash);
      }
      add(context.keptIn().orElseThrow(), value.withOrigin(Origin.NONE).withVersion(version));
    } else if (context.holds()) {
      transaction.writeKeepingValue(
          slot,
          Layer.HELD.generationNumber(generation()),
          hash,
          held.get(),
          held.get().withVersion(version));
    }
  }
}
