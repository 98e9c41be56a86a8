package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.e2e.history.Answer;
import io.kittenfs.e2e.history.Condition;
import io.kittenfs.e2e.history.Request;
import io.kittenfs.model.Key;
import java.util.List;
import java.util.stream.Stream;

/** Finds keys by slot, and fills slots with keys. */
public final class KeysOfSlots {
  private static final int CLIENTS = 8;

  private KeysOfSlots() {}

  /** The slot of a key. */
  static int slotOf(String key) {
    return Key.of(key).hash().slot(Cluster.SLOTS);
  }

  /** A key in this slot that {@link #putAll} does not use. */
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
  static String within(int slots, String prefix) {
    return Stream.iterate(0, end -> end + 1)
        .map(end -> prefix + "." + end)
        .filter(key -> slotOf(key) % (Cluster.SLOTS / slots) == 0)
        .findFirst()
        .orElseThrow();
  }

  /** One key in each slot, in the order of the slots. */
  static List<String> all() {
    String[] keys = new String[Cluster.SLOTS];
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

  /**
   * Stores {@link #valueOf} under each key of {@link #all}, so that no slot is empty and each moves
   * separately.
   *
   * @param node URL of the node that is used
   */
  static void putAll(KeyClient client, String node) {
    List<String> keys = all();
    Clients.forEach(CLIENTS, keys.size(), number -> put(client, node, keys.get(number)));
  }

  /** The value of a key after {@link #putAll}. */
  static String valueOf(String key) {
    return "value of " + key;
  }

  private static void put(KeyClient client, String node, String key) {
    Request put = new Request.Put(valueOf(key), new Condition.Always());
    assertThat(client.send(node, key, put, 100)).isInstanceOf(Answer.Stored.class);
  }
}
