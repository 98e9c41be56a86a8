package io.kittenfs.master.notify;

import com.google.common.collect.Lists;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.feed.FeedReader;
import io.kittenfs.keys.GroupFeeds;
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

/**
 * The events that wait in the feed. Version 1.2.0 kept a cursor there for each bucket and webhook.
 * It serves until all stores queue events themselves, and is deleted once it has caught up.
 */
final class CursorOfFormat6 implements EventSource {
  /** How often a cursor is saved that has passed only changes which are no events. */
  private static final Duration IDLE_SAVES = Duration.ofMinutes(1);

  private final EventQueue queue;
  private final EventNotes notes;
  private final GroupFeeds feeds;
  private final Supplier<List<EventRule>> rules;
  private final BooleanSupplier isReplaced;
  private final Scheduler scheduler;

  /** What is left of the page that ends at {@link #cursor}. */
  private List<S3Event> left = List.of();

  /** Null until it is read. */
  private String cursor;

  private boolean isUnsaved;
  private long saveAt;
  private volatile boolean hasEnded;

  /**
   * @param rules the present ones for this queue
   * @param isReplaced whether all stores queue events by now
   */
  CursorOfFormat6(
      EventQueue queue,
      EventNotes notes,
      GroupFeeds feeds,
      Supplier<List<EventRule>> rules,
      BooleanSupplier isReplaced,
      Scheduler scheduler) {
    this.queue = queue;
    this.notes = notes;
    this.feeds = feeds;
    this.rules = rules;
    this.isReplaced = isReplaced;
    this.scheduler = scheduler;
    this.saveAt = scheduler.nanoTime();
  }

  boolean hasEnded() {
    return hasEnded;
  }

  @Override
  public List<S3Event> read() {
    for (boolean hasMore = true; left.isEmpty() && hasMore && !hasEnded; ) {
      hasMore = readPage();
    }
    return hasEnded ? List.of() : left;
  }

  @Override
  public void done(int count) {
    left = left.subList(count, left.size());
    isUnsaved = true;
  }

  /** Returns whether another page follows. */
  private boolean readPage() {
    if (cursor == null) {
      cursor = notes.cursor(queue).orElse("");
    } else if (isUnsaved || scheduler.nanoTime() - saveAt >= 0) {
      notes.saveCursor(queue, cursor);
      isUnsaved = false;
      saveAt = scheduler.nanoTime() + IDLE_SAVES.toNanos();
    }
    boolean isLast = isReplaced.getAsBoolean();
    FeedReader.Page page;
    try {
      page = FeedReader.ofObjects(feeds, queue.bucket() + "/", cursor).next(Set.of());
    } catch (KittenException e) {
      if (e.code() != ErrorCode.GONE && e.code() != ErrorCode.INVALID_REQUEST) {
        throw e;
      }
      return giveUp();
    }
    List<EventFilter> filters = Lists.transform(rules.get(), EventRule::filter);
    if (filters.isEmpty() && !page.changes().isEmpty()) {
      return giveUp();
    }
    cursor = page.cursor();
    left = S3Event.of(page).filter(it -> filters.stream().anyMatch(it::mayBeWantedBy)).toList();
    if (left.isEmpty() && !page.more()) {
      if (page.delayed() != null) {
        throw new KittenException(ErrorCode.UNAVAILABLE, page.delayed());
      }
      if (isLast) {
        end();
      }
    }
    return page.more();
  }

  private boolean giveUp() {
    notes.addLoss(queue, LostEvents.UNKNOWN);
    end();
    return false;
  }

  /** Drops what it has not sent yet. */
  void end() {
    notes.removeCursor(queue);
    hasEnded = true;
  }
}
