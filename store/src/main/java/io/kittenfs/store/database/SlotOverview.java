package io.kittenfs.store.database;

import io.kittenfs.model.cluster.SlotRange;
import java.util.List;

/**
 * The states of a store's slots, as of one moment.
 *
 * @param all every slot that the store has ever known, in order
 * @param owned the slots that can be read here; neighbours with the same epoch form one range
 */
public record SlotOverview(List<SlotStatus> all, List<SlotRange> owned) {
  /** Copies the lists. */
  public SlotOverview {
    all = List.copyOf(all);
    owned = List.copyOf(owned);
  }

  /**
   * The epoch of this slot, which rises with each change of its owner; 0 if the store has never
   * known it.
   */
  public long epoch(int slot) {
    return all.stream()
        .filter(status -> status.slot() == slot)
        .mapToLong(SlotStatus::epoch)
        .findAny()
        .orElse(0);
  }
}
