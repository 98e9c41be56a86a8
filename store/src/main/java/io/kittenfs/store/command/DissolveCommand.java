package io.kittenfs.store.command;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.record.SlotState;
import java.util.stream.IntStream;

/**
 * Ends a store without slots: it never accepts a slot again, so its copies can be deleted. Refused
 * while the store has any slot. Repeating it changes nothing.
 *
 * @param slots the number of slots of the store
 */
public record DissolveCommand(int slots) implements StoreCommand<Void> {
  @Override
  public Void apply(StoreTransaction transaction) {
    int[] left =
        IntStream.range(0, slots)
            .filter(slot -> transaction.view().slot(slot).role() != SlotRole.NONE)
            .toArray();
    if (left.length > 0) {
      SlotState first = transaction.view().slot(left[0]);
      throw new Refusal(
          ErrorCode.CONFLICT,
          left.length
              + " parts still belong to this disk set; part "
              + left[0]
              + " is "
              + first.role()
              + ".");
    }
    transaction.dissolve();
    return null;
  }
}
