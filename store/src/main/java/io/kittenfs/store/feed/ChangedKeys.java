package io.kittenfs.store.feed;

import io.kittenfs.model.Key;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.Mark;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.wire.FeedPosition;
import io.kittenfs.wire.ListedKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The present states of the keys of one page, each once. Not thread-safe. */
final class ChangedKeys {
  /** Long keys make a page shorter. */
  private static final int BYTES_PER_KEY = 128;

  private final Map<Key, ListedKey> found = new LinkedHashMap<>();
  private int room;

  ChangedKeys(int limit) {
    this.room = limit;
  }

  boolean isFull() {
    return room <= 0;
  }

  /**
   * Adds a key if it has changed since a version. A value whose time is over counts until its
   * removal.
   *
   * @param above 0 for any key with a value, {@link FeedPosition#NONE} for any key
   */
  void add(StoreView view, int generation, Key key, long above) {
    Optional<StoredRecord> value = view.record(key.slot(), generation, key.hash());
    Predicate<StoredRecord> isNew = record -> record.metadata().version() > above;
    Optional<StoredRecord> mark =
        value.filter(isNew).isPresent() || above == 0
            ? Optional.empty()
            : view.record(Layer.MARKS, key.slot(), generation, key.hash());
    if (above == FeedPosition.NONE
        || value.filter(isNew).isPresent()
        || mark.filter(isNew).isPresent()) {
      found.put(
          key,
          value
              .map(record -> ListedKey.of(record.metadata()))
              .orElseGet(
                  () -> ListedKey.ofRemoved(key, mark.filter(Mark.EXPIRED::isIn).isPresent())));
      room -= 1 + key.utf8().length / BYTES_PER_KEY;
    }
  }

  boolean has(Key key) {
    return found.containsKey(key);
  }

  List<ListedKey> all() {
    return List.copyOf(found.values());
  }
}
