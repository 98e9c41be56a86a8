package io.kittenfs.master.events;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.base.Ascii;
import com.google.common.collect.EvictingQueue;
import io.kittenfs.text.DiskDirectory;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The last thousand events of the cluster. Empty after each start of the process. Safe for use by
 * many threads.
 */
public final class EventHistory {
  private static final int MAX_EVENTS = 1000;

  private final InstantSource clock;
  private final EvictingQueue<Event> events = EvictingQueue.create(MAX_EVENTS);
  private long lastId;

  public EventHistory(InstantSource clock) {
    this.clock = clock;
  }

  /** How serious an event is. */
  public enum Level {
    INFO,
    /** An operator may have to act. */
    WARN;

    @JsonValue
    String text() {
      return Ascii.toLowerCase(name());
    }
  }

  /**
   * An event in the cluster.
   *
   * @param id higher than the ids of all earlier events, also across restarts unless the clock was
   *     set back
   * @param time when this master noticed it
   * @param type machine-readable, such as {@code worker-down}
   * @param text human-readable, as in the log
   * @param prefix the prefix of the keys that the event is about; only those who may read these
   *     keys see the event
   */
  public record Event(
      long id,
      Instant time,
      String type,
      Level level,
      String text,
      @JsonIgnore Optional<String> prefix) {
    /** This event for a reader of only a part of the store. */
    public Event withoutPaths() {
      return new Event(id, time, type, level, DiskDirectory.hiddenIn(text), prefix);
    }
  }

  Instant now() {
    return clock.instant();
  }

  public void add(String type, Level level, String text) {
    add(type, level, text, Optional.empty());
  }

  public synchronized void add(String type, Level level, String text, Optional<String> prefix) {
    Instant now = clock.instant();
    lastId = Math.max(lastId + 1, TimeUnit.MILLISECONDS.toMicros(now.toEpochMilli()));
    events.add(new Event(lastId, now, type, level, text, prefix));
  }

  /** The events with a higher id than this, the newest last. */
  public synchronized List<Event> after(long id) {
    return events.stream().filter(event -> event.id() > id).toList();
  }
}
