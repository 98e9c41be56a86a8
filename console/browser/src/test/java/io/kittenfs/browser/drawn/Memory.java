package io.kittenfs.browser.drawn;

import com.google.common.collect.Sets;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.browser.drawn.StoreState.Stored;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The states that the store had after each change, and what was deleted between them. */
final class Memory {
  /** A state, and a time at which the store had it. */
  record Moment(Instant time, StoreState state) {}

  /**
   * An object that is gone.
   *
   * @param number the same for all objects of one change
   * @param object empty if it came and went between two states
   */
  record Deletion(int number, Optional<Stored> object) {}

  private final StateReader reader;
  private final List<Moment> moments = new ArrayList<>();
  private final NavigableMap<String, Deletion> deletions = new TreeMap<>();

  Memory(StateReader reader) {
    this.reader = reader;
    moments.add(new Moment(Instant.now(), reader.read()));
  }

  /** The state after the last change. */
  StoreState now() {
    return moments.getLast().state();
  }

  /** Reads the state at the end of a change. */
  @CanIgnoreReturnValue
  StoreState update() {
    StoreState next = reader.read();
    Sets.difference(now().objects().keySet(), next.objects().keySet())
        .forEach(key ->
            deletions.put(key, new Deletion(moments.size(), Optional.of(now().keptOf(key)))));
    Sets.difference(next.history().keySet(), now().objects().keySet()).stream()
        .filter(key -> next.differsAt(key, now()))
        .forEach(key -> deletions.put(key, new Deletion(moments.size(), Optional.empty())));
    deletions
        .keySet()
        .removeIf(key -> next.objects().containsKey(key) || next.historyOf(key).isEmpty());
    moments.add(new Moment(Instant.now(), next));
    return next;
  }

  List<Moment> moments() {
    return List.copyOf(moments);
  }

  /** The deleted objects that the store still keeps, by key. */
  NavigableMap<String, Deletion> deletions() {
    return new TreeMap<>(deletions);
  }

  /** Whether a key had exactly this object before the last change. */
  boolean hadEarlier(String key, Stored object) {
    return earlier().stream().anyMatch(it -> object.equals(it.state().objects().get(key)));
  }

  /** Whether this content was private when it was last present. */
  boolean wasPrivate(String content) {
    for (Moment moment : earlier().reversed()) {
      String key = moment.state().places().get(content);
      if (key != null) {
        return !moment.state().settings().letRead(key);
      }
    }
    return false;
  }

  private List<Moment> earlier() {
    return moments.subList(0, moments.size() - 1);
  }
}
