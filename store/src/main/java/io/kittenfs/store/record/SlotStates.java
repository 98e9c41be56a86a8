package io.kittenfs.store.record;

import com.google.common.base.Suppliers;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.model.cluster.SlotRange;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The states of all slots, as of one moment. Immutable. */
public final class SlotStates {
  private final SlotState[] states;
  private final Supplier<List<SlotRange>> owned = Suppliers.memoize(this::findOwned);

  private SlotStates(SlotState[] states) {
    this.states = states;
  }

  /** Reads the states of all slots; the cursor is at an arbitrary key afterwards. */
  public static SlotStates read(Cursor cursor, int slotCount) {
    SlotState[] states = new SlotState[slotCount];
    byte[] rows = RowKeys.slots();
    cursor.seek(rows);
    while (cursor.nextWithin(rows)) {
      states[RowKeys.slotOf(cursor.key())] = SlotState.decode(cursor.value());
    }
    SlotState unknown =
        cursor.get(RowKeys.format()) == null ? SlotState.NEVER_OWNED : SlotState.decode(null);
    for (int slot = 0; slot < slotCount; slot++) {
      if (states[slot] == null) {
        states[slot] = unknown;
      }
    }
    return new SlotStates(states);
  }

  /** These states, in the order of their slots. */
  public static SlotStates of(List<SlotState> states) {
    return new SlotStates(states.toArray(SlotState[]::new));
  }

  /** The state of a slot. */
  public SlotState get(int slot) {
    return states[slot];
  }

  /** Whether this generation is visible to users. */
  public boolean isVisible(int slot, int generation) {
    return states[slot].role().isOwner() && states[slot].generation() == generation;
  }

  /** The owned slots; neighbours with the same epoch form one range. */
  public List<SlotRange> owned() {
    return owned.get();
  }

  private List<SlotRange> findOwned() {
    return SlotRange.joined(
        IntStream.range(0, states.length)
            .filter(slot -> states[slot].role().isOwner())
            .mapToObj(slot -> new SlotRange(slot, slot, states[slot].epoch()))
            .toList());
  }
}
