package io.kittenfs.browser.drawn;

import io.kittenfs.browser.drawn.StoreState.Stored;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What an action does to one object, wholly or not at all.
 *
 * @param objects what each key has afterwards; a move has two
 */
record Change(Map<String, Optional<Stored>> objects) {
  static Change put(String key, Stored object) {
    return new Change(Map.of(key, Optional.of(object)));
  }

  static Change delete(String key) {
    return new Change(Map.of(key, Optional.empty()));
  }

  static Change move(String from, String to, Stored object) {
    return new Change(Map.of(from, Optional.empty(), to, Optional.of(object)));
  }

  Set<String> keys() {
    return objects.keySet();
  }

  boolean isDoneIn(StoreState state) {
    return keys().stream()
        .allMatch(key -> objects.get(key).equals(Optional.ofNullable(state.objects().get(key))));
  }

  void applyTo(Map<String, Stored> all) {
    objects.forEach((key, object) -> all.compute(key, (same, old) -> object.orElse(null)));
  }

  /** Whether it takes the content of this key to another one. */
  boolean movesAway(String key) {
    return objects.size() > 1 && objects.get(key).isEmpty();
  }
}
