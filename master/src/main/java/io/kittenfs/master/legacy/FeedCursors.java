package io.kittenfs.master.legacy;

import com.google.common.collect.Maps;
import io.kittenfs.keys.GroupFeeds;
import io.kittenfs.master.notify.source.EventNotes;
import io.kittenfs.master.notify.source.EventSource;
import io.kittenfs.model.event.EventQueue;
import io.kittenfs.model.event.EventRule;
import io.kittenfs.tasks.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/** The queues that still have a {@link CursorOfFormat6}. Thread-safe. */
public final class FeedCursors {
  /** The id of a cursor among the sources of a bucket. The others have the ids of their groups. */
  public static final int SOURCE_ID = -1;

  private final Map<EventQueue, CursorOfFormat6> cursors = new ConcurrentSkipListMap<>();
  private final EventNotes notes;
  private final Function<EventQueue, CursorOfFormat6> newCursor;

  /**
   * @param rules returns the current event rules of a queue
   * @param storesQueueEvents whether all stores queue events by now
   */
  public FeedCursors(
      EventNotes notes,
      GroupFeeds feeds,
      Function<EventQueue, List<EventRule>> rules,
      BooleanSupplier storesQueueEvents,
      Scheduler scheduler) {
    this.notes = notes;
    this.newCursor =
        queue ->
            new CursorOfFormat6(
                queue, notes, feeds, () -> rules.apply(queue), storesQueueEvents, scheduler);
  }

  /** Begins to follow the saved cursor of a queue. */
  public void add(EventQueue queue) {
    cursors.put(queue, newCursor.apply(queue));
  }

  /** Forgets all cursors. They stay saved. */
  public void clear() {
    cursors.clear();
  }

  /** Forgets the cursors that have delivered all their events. */
  public void removeEnded() {
    cursors.values().removeIf(CursorOfFormat6::hasEnded);
  }

  public boolean isEmpty() {
    return cursors.isEmpty();
  }

  public boolean contains(EventQueue queue) {
    return cursors.containsKey(queue);
  }

  public void forEach(BiConsumer<EventQueue, EventSource> action) {
    cursors.forEach(action);
  }

  /** Whether events of a queue wait in the feed, from which only the queue's rules select them. */
  public boolean hasEvents(EventQueue queue) {
    return contains(queue)
        && notes.cursor(queue).isPresent()
        && !newCursor.apply(queue).read().isEmpty();
  }

  /** Deletes the cursors of some queues, and returns the number of their events. */
  public long drop(Predicate<EventQueue> queueFilter) {
    long events = 0;
    for (EventQueue queue : Maps.filterKeys(cursors, queueFilter::test).keySet()) {
      // A new cursor object is used, because the sender's thread may be using the one in the map.
      events += notes.cursor(queue).isPresent() ? newCursor.apply(queue).dropAllEvents() : 0;
      cursors.remove(queue).end();
    }
    return events;
  }
}
