package io.kittenfs.store.feed;

import com.google.common.collect.Iterables;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.model.Key;
import io.kittenfs.store.record.Formats;
import io.kittenfs.store.record.NameEntry;
import io.kittenfs.store.record.RowKeys;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/**
 * Visits, in sorted order, the keys with a prefix that have a value or a change mark (the feed's
 * record of a deletion or a similar change). It merges the name indexes of both.
 */
record NameWalk(Cursor cursor, String prefix) {
  private static final int NAMES_IN_MEMORY = 250;

  /** The most names that one step visits, even if its visitor reads none of their records. */
  private static final int NAMES_PER_STEP = 5_000;

  /**
   * Visits some names, and returns the last one; empty at the end.
   *
   * @param afterKey empty text to begin
   * @param visitor gets a name and its slot, may move the cursor, and returns whether it wants more
   */
  Optional<Key> step(String afterKey, BiPredicate<Key, Integer> visitor) {
    String last = afterKey;
    for (int visited = 0; visited < NAMES_PER_STEP; visited += NAMES_IN_MEMORY) {
      SortedMap<Key, Integer> names = new TreeMap<>();
      read(RowKeys::nameIndexKey, last, names);
      read(RowKeys::markName, last, names);
      // Visit only the first names of the union: beyond them, one index may have names that were
      // not read yet.
      for (Map.Entry<Key, Integer> name : Iterables.limit(names.entrySet(), NAMES_IN_MEMORY)) {
        last = name.getKey().text();
        if (!visitor.test(name.getKey(), name.getValue())) {
          return Optional.of(name.getKey());
        }
      }
      if (names.size() < NAMES_IN_MEMORY) {
        return Optional.empty();
      }
    }
    return Optional.of(Key.of(last));
  }

  private void read(UnaryOperator<byte[]> toIndexRowKey, String afterKey, Map<Key, Integer> names) {
    byte[] within = toIndexRowKey.apply(prefix.getBytes(StandardCharsets.UTF_8));
    cursor.seek(
        afterKey.isEmpty()
            ? within
            : toIndexRowKey.apply((afterKey + '\0').getBytes(StandardCharsets.UTF_8)));
    for (int count = 0; count < NAMES_IN_MEMORY && cursor.nextWithin(within); count++) {
      names.put(
          Key.ofUtf8(RowKeys.withoutFamily(cursor.key())),
          Formats.decode(cursor.value(), NameEntry::decode).slot());
    }
  }
}
