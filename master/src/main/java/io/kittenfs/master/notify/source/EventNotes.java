package io.kittenfs.master.notify.source;

import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyListing;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.keys.Value;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.event.EventQueue;
import io.kittenfs.model.event.EventRule;
import io.kittenfs.tasks.Mutex;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the masters remember about queues: their {@link LostEvents}, and their cursors in the change
 * feed. These are keys of the cluster, so the next master finds them. Thread-safe.
 */
public final class EventNotes {
  private static final int MAX_BYTES = 1 << 20;

  /**
   * The suffix of the keys that record lost events. It cannot clash with the name of a webhook,
   * because such names contain no dot.
   */
  private static final String LOST_SUFFIX = ".lost";

  private static final Pattern NOTE_KEY_PATTERN =
      Pattern.compile(
          Pattern.quote(InternalKeys.WEBHOOK_NOTES_PREFIX)
              + "([^/]+)/("
              + EventRule.TARGET_NAME_PATTERN
              + ")(\\.lost)?");

  private final ClusterKeys keys;
  private final Map<EventQueue, LostEvents> losses = new ConcurrentSkipListMap<>();
  private final Mutex changeLock;

  public EventNotes(ClusterKeys keys, Scheduler scheduler) {
    this.keys = keys;
    this.changeLock = new Mutex(scheduler);
  }

  private static Key keyOf(EventQueue queue, String suffix) {
    return Key.of(
        InternalKeys.WEBHOOK_NOTES_PREFIX + queue.bucket() + "/" + queue.target() + suffix);
  }

  /** Reads all losses anew, and returns the queues that have a cursor. */
  public List<EventQueue> load() {
    return changeLock.call(() -> {
      List<EventQueue> withCursor = new ArrayList<>();
      Map<EventQueue, LostEvents> found = new HashMap<>();
      KeyListing all =
          keys.list(
              ListScope.of(InternalKeys.WEBHOOK_NOTES_PREFIX), Optional.empty(), Integer.MAX_VALUE);
      for (Optional<ListedKey> next = all.next(); next.isPresent(); next = all.next()) {
        Matcher name = NOTE_KEY_PATTERN.matcher(next.get().key().text());
        if (name.matches()) {
          EventQueue queue = new EventQueue(name.group(2), name.group(1));
          if (name.group(3) == null) {
            withCursor.add(queue);
          } else {
            storedLoss(queue).ifPresent(loss -> found.put(queue, loss));
          }
        }
      }
      losses.putAll(found);
      losses.keySet().retainAll(found.keySet());
      return withCursor;
    });
  }

  /**
   * Returns the lost events of each queue, as read by the last {@link #load} and changed by this
   * master since.
   */
  public Map<EventQueue, LostEvents> losses() {
    return Collections.unmodifiableMap(losses);
  }

  public void addLoss(EventQueue queue, LostEvents newLoss) {
    changeLock.run(() -> {
      LostEvents all = storedLoss(queue).map(newLoss::plus).orElse(newLoss);
      put(keyOf(queue, LOST_SUFFIX), WireJson.write(all));
      losses.put(queue, all);
    });
  }

  public void removeLoss(EventQueue queue) {
    changeLock.run(() -> {
      keys.delete(keyOf(queue, LOST_SUFFIX), ChangeOptions.NONE, true);
      losses.remove(queue);
    });
  }

  private Optional<LostEvents> storedLoss(EventQueue queue) {
    return get(keyOf(queue, LOST_SUFFIX)).map(EventNotes::parse);
  }

  /**
   * Parses a stored record of lost events. Invalid JSON counts as an unknown loss, because an admin
   * can store anything under that key.
   */
  private static LostEvents parse(byte[] json) {
    try {
      return Objects.requireNonNullElse(WireJson.read(json, LostEvents.class), LostEvents.UNKNOWN);
    } catch (IOException e) {
      return LostEvents.UNKNOWN;
    }
  }

  public Optional<String> cursor(EventQueue queue) {
    return get(keyOf(queue, "")).map(bytes -> new String(bytes, StandardCharsets.US_ASCII));
  }

  public void saveCursor(EventQueue queue, String cursor) {
    put(keyOf(queue, ""), cursor.getBytes(StandardCharsets.US_ASCII));
  }

  public void removeCursor(EventQueue queue) {
    keys.delete(keyOf(queue, ""), ChangeOptions.NONE, true);
  }

  private Optional<byte[]> get(Key key) {
    return keys.get(key, ReadOptions.NONE)
        .map(found -> {
          try (Value value = found) {
            return value.read(MAX_BYTES);
          }
        });
  }

  private void put(Key key, byte[] value) {
    var _ = keys.put(key, PutOptions.ofType(MediaTypes.BYTES), ReplayableBody.of(value));
  }
}
