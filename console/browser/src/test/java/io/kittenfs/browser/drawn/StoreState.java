package io.kittenfs.browser.drawn;

import static io.kittenfs.browser.drawn.Items.bucketOf;
import static io.kittenfs.browser.drawn.Items.covers;
import static io.kittenfs.browser.drawn.Items.isBucket;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;

/**
 * All that a store has at one moment, as its API reports it.
 *
 * @param objects the present ones, by key
 * @param history the entries of each key, the newest first
 * @param buckets the names of all buckets
 * @param readable the keys that a request without a token can read
 * @param linked the keys that a shared link opens
 */
record StoreState(
    NavigableMap<String, Stored> objects,
    Map<String, List<Version>> history,
    NavigableSet<String> buckets,
    Settings settings,
    Set<String> readable,
    Set<String> linked) {

  /**
   * An object. No two uploads have the same content.
   *
   * @param headers with the tags
   * @param days until it expires; 0 if it stays
   */
  record Stored(String content, Map<String, String> headers, long days) {
    Stored expiringIn(long otherDays) {
      return new Stored(content, headers, otherDays);
    }
  }

  /**
   * An entry of a history.
   *
   * @param kind {@code version}, {@code marker} or {@code undo}
   * @param digest empty for a marker
   */
  record Version(String id, String kind, String digest, Lock lock) {}

  /**
   * The lock of a version.
   *
   * @param mode empty without a retention
   * @param days until the retention ends
   * @param daysAfter for how long it is locked once it is deleted or replaced
   */
  record Lock(String mode, long days, boolean hasHold, long daysAfter) {
    static final Lock NONE = new Lock("", 0, false, 0);

    boolean isAtLeast(Lock other) {
      return days >= other.days && (hasHold || !other.hasHold);
    }

    boolean protects() {
      return days > 0 || hasHold || daysAfter > 0;
    }
  }

  /** The keys of an item that exist. */
  List<String> keysOf(String item) {
    return objects.keySet().stream().filter(key -> covers(item, key)).toList();
  }

  boolean has(String item) {
    return !keysOf(item).isEmpty() || (isBucket(item) && buckets.contains(bucketOf(item)));
  }

  /** The content of an object; null if it is missing. */
  String contentOf(String key) {
    return objects.containsKey(key) ? objects.get(key).content() : null;
  }

  /**
   * What the store keeps of an object that is deleted or replaced. An old version has no expiry.
   */
  Stored keptOf(String key) {
    return settings.keepVersionsOf(key) ? objects.get(key).expiringIn(0) : objects.get(key);
  }

  /** The key of each content. */
  Map<String, String> places() {
    Map<String, String> places = new HashMap<>();
    objects.forEach((key, object) -> places.put(object.content(), key));
    return places;
  }

  List<Version> historyOf(String key) {
    return history.getOrDefault(key, List.of());
  }

  /** The lock of the present version. */
  Lock lockOf(String key) {
    return objects.containsKey(key) ? historyOf(key).getFirst().lock() : Lock.NONE;
  }

  /** Whether anything about a key differs in another state. */
  boolean differsAt(String key, StoreState other) {
    return !Objects.equals(objects.get(key), other.objects.get(key))
        || !historyOf(key).equals(other.historyOf(key));
  }
}
