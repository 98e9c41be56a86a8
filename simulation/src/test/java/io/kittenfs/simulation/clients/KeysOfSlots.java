package io.kittenfs.simulation.clients;

import io.kittenfs.model.Key;
import io.kittenfs.model.cluster.SlotTable;
import java.util.List;
import java.util.stream.Stream;

/** Finds keys by slot. */
public final class KeysOfSlots {

  private KeysOfSlots() {}

  /** The slot of a key. */
  public static int slotOf(String key) {
    return Key.of(key).hash().slot(SlotTable.SLOTS);
  }

  /** A key in this slot that is not among {@link #all}. */
  public static String another(int slot) {
    return Stream.iterate(0, number -> number + 1)
        .map(number -> "another" + number)
        .filter(key -> slotOf(key) == slot)
        .findFirst()
        .orElseThrow();
  }

  /**
   * The first key with this prefix in one of several slots.
   *
   * @param slots number of slots, spread evenly over all
   */
  public static String within(int slots, String prefix) {
    return Stream.iterate(0, end -> end + 1)
        .map(end -> prefix + "." + end)
        .filter(key -> slotOf(key) % (SlotTable.SLOTS / slots) == 0)
        .findFirst()
        .orElseThrow();
  }

  /** One key in each slot, in the order of the slots. */
  public static List<String> all() {
    String[] keys = new String[SlotTable.SLOTS];
    int missing = keys.length;
    for (int i = 0; missing > 0; i++) {
      String key = "key" + i;
      if (keys[slotOf(key)] == null) {
        keys[slotOf(key)] = key;
        missing--;
      }
    }
    return List.of(keys);
  }

  /** A value for a key. */
  public static String valueOf(String key) {
    return "value of " + key;
  }
}
