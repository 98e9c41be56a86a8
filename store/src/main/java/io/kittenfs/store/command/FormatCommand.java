package io.kittenfs.store.command;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.store.record.CountProgress;
import io.kittenfs.store.record.Formats;
import io.kittenfs.store.record.IndexState;
import io.kittenfs.store.record.SlotState;
import java.nio.ByteBuffer;

/**
 * Sets up a new store. Refused if the store has a different number of slots.
 *
 * @param slots the number of slots among which the keys are divided, at least 1
 * @param owned whether a new store owns its slots
 * @param nowMillis when a new store begins, in milliseconds since 1970
 */
public record FormatCommand(int slots, boolean owned, long nowMillis)
    implements StoreCommand<Void> {
  private static final byte FORMAT = 1;

  @Override
  public boolean formatsStore() {
    return true;
  }

  @Override
  public Void apply(StoreTransaction transaction) {
    if (formatSlots(transaction, slots, owned)) {
      transaction.putIndexes(IndexState.COMPLETE);
      transaction.putCountProgress(CountProgress.COMPLETE);
      new GapsCommand.Begin(0, nowMillis).apply(transaction);
    }
    return null;
  }

  /** Writes the slots of a new store, or checks their number. Returns whether the store is new. */
  public static boolean formatSlots(StoreTransaction transaction, int slots, boolean owned) {
    byte[] stored = transaction.format();
    if (stored == null) {
      transaction.putFormat(
          ByteBuffer.allocate(1 + Integer.BYTES).put(FORMAT).putInt(slots).array());
      for (int slot = 0; slot < slots && !owned; slot++) {
        transaction.putSlot(slot, SlotState.NEVER_OWNED);
      }
      return true;
    }
    int present = Formats.decode(stored, FormatCommand::slots);
    if (present != slots) {
      throw new Refusal(
          ErrorCode.INTERNAL,
          "The database has " + present + " parts, but " + slots + " are expected.");
    }
    return false;
  }

  private static int slots(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    Formats.check(in.get(), FORMAT);
    return in.getInt();
  }
}
