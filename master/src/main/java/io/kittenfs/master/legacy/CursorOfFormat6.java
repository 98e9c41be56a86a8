package io.kittenfs.master.legacy;

import com.google.common.collect.Lists;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.feed.FeedReader;
import io.kittenfs.keys.GroupFeeds;
import io.kittenfs.master.notify.source.EventNotes;
import io.kittenfs.master.notify.source.EventSource;
import io.kittenfs.master.notify.source.LostEvents;
import io.kittenfs.model.event.EventFilter;
import io.kittenfs.model.event.EventQueue;
import io.kittenfs.model.event.EventRule;
import io.kittenfs.s3.events.S3Event;
import io.kittenfs.tasks.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Delivers the events that are left from version 1.2.0 (data format 6). That version read events
 * from the change feed, with a saved cursor for each bucket and webhook. Such a cursor stays in use
 * until all stores queue events themselves, and is deleted once it has reached the end of the feed.
 *
 * <p>Once the stores queue events, each new change is both in the feed and in a queue. To limit
 * duplicates, this class then reads ahead to the end of the feed, and does not read the feed again.
 */
final class CursorOfFormat6 implements EventSource {
  /** How often the cursor is saved while it passes only changes that produce no event. */
  private static final Duration IDLE_SAVE_INTERVAL = Duration.ofMinutes(1);

  /** The most events that are read ahead. */
  private static final int MAX_EVENTS_READ_AHEAD = 10_000;

  private final EventQueue queue;
  private final EventNotes notes;
  private final GroupFeeds feeds;
  private final Supplier<List<EventRule>> rules;
  private final BooleanSupplier storesQueueEvents;
  private final Scheduler scheduler;

  /** The events up to {@link #cursor} that are not done yet. */
  private List<S3Event> pendingEvents = List.of();

  /** The position in the feed; null until the saved cursor has been loaded. */
  private String cursor;

  private boolean isUnsaved;
  private long nextSaveNanos;
  private volatile boolean hasEnded;

  /** Whether all changes after {@link #cursor} are in the queues of the stores. */
  private boolean isComplete;

  /**
   * @param rules supplies the current event rules of this queue
   * @param storesQueueEvents whether all stores queue events by now
   */
  CursorOfFormat6(
      EventQueue queue,
      EventNotes notes,
      GroupFeeds feeds,
      Supplier<List<EventRule>> rules,
      BooleanSupplier storesQueueEvents,
      Scheduler scheduler) {
    this.queue = queue;
    this.notes = notes;
    this.feeds = feeds;
    this.rules = rules;
    this.storesQueueEvents = storesQueueEvents;
    this.scheduler = scheduler;
    this.nextSaveNanos = scheduler.nanoTime();
  }

  boolean hasEnded() {
    return hasEnded;
  }

  @Override
  public List<S3Event> read() {
    boolean hasMore = true;
    while (hasMore && !hasEnded && !isComplete && needsPage()) {
      hasMore = readPage();
    }
    if (isComplete && pendingEvents.isEmpty() && !hasEnded) {
      end();
    }
    return hasEnded ? List.of() : pendingEvents;
  }

  private boolean needsPage() {
    return pendingEvents.isEmpty()
        || (storesQueueEvents.getAsBoolean() && pendingEvents.size() < MAX_EVENTS_READ_AHEAD);
  }

  @Override
  public void markDone(int count) {
    pendingEvents = pendingEvents.subList(count, pendingEvents.size());
    isUnsaved = true;
  }

  /**
   * Reads the next page of the feed, and collects its events. Returns whether another page follows.
   */
  private boolean readPage() {
    if (cursor == null) {
      cursor = notes.cursor(queue).orElse("");
    } else if (pendingEvents.isEmpty()
        && (isUnsaved || scheduler.nanoTime() - nextSaveNanos >= 0)) {
      notes.saveCursor(queue, cursor);
      isUnsaved = false;
      nextSaveNanos = scheduler.nanoTime() + IDLE_SAVE_INTERVAL.toNanos();
    }
    boolean isLast = storesQueueEvents.getAsBoolean();
    FeedReader.Page page;
    try {
      page = FeedReader.ofObjects(feeds, queue.bucket() + "/", cursor).next(Set.of());
    } catch (KittenException e) {
      if (e.code() != ErrorCode.GONE && e.code() != ErrorCode.INVALID_REQUEST) {
        throw e;
      }
      return recordLossAndFinish();
    }
    List<EventFilter> filters = Lists.transform(rules.get(), EventRule::filter);
    if (filters.isEmpty() && !page.changes().isEmpty()) {
      return recordLossAndFinish();
    }
    cursor = page.cursor();
    Stream<S3Event> wanted =
        S3Event.of(page).filter(it -> filters.stream().anyMatch(it::mayBeWantedBy));
    pendingEvents = Stream.concat(pendingEvents.stream(), wanted).toList();
    if (pendingEvents.isEmpty() && !page.more() && page.delayed() != null) {
      throw new KittenException(ErrorCode.UNAVAILABLE, page.delayed());
    }
    isComplete = isLast && !page.more() && page.delayed() == null;
    return page.more();
  }

  private boolean recordLossAndFinish() {
    notes.addLoss(queue, LostEvents.UNKNOWN);
    isComplete = true;
    return false;
  }

  /** Drops all its events, and returns their number. */
  long dropAllEvents() {
    long count = 0;
    for (List<S3Event> page = read(); !page.isEmpty(); page = read()) {
      count += page.size();
      markDone(page.size());
    }
    return count;
  }

  /** Sends nothing more, and deletes the cursor. */
  void end() {
    notes.removeCursor(queue);
    hasEnded = true;
  }
}
