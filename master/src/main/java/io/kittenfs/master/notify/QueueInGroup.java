package io.kittenfs.master.notify;

import io.kittenfs.keys.GroupFeeds;
import io.kittenfs.master.notify.source.EventSource;
import io.kittenfs.model.event.EventQueue;
import io.kittenfs.s3.events.S3Event;
import io.kittenfs.wire.feed.EventPage;
import io.kittenfs.wire.feed.EventRequest;
import java.util.List;

/** The events of one queue (a bucket and a webhook) that are stored in one group. */
final class QueueInGroup implements EventSource {
  /**
   * The number of events that are read at once. Delivered events are removed page by page, so after
   * a crash the receiver may get up to this many again.
   */
  private static final int PAGE_EVENTS = EventRequest.MAX_EVENTS;

  private final GroupFeeds feeds;
  private final int group;
  private final EventQueue queue;
  private List<EventPage.Entry> page = List.of();
  private List<String> finishedEventNames = List.of();

  QueueInGroup(GroupFeeds feeds, int group, EventQueue queue) {
    this.feeds = feeds;
    this.group = group;
    this.queue = queue;
  }

  @Override
  public List<S3Event> read() {
    if (!feeds.groups().contains(group)) {
      // The group is no longer in use. Its events have moved to other groups together with its
      // slots.
      return List.of();
    }
    page =
        feeds
            .events(group, new EventRequest(finishedEventNames, queue.prefix(), PAGE_EVENTS, true))
            .events();
    finishedEventNames = List.of();
    return page.stream().map(entry -> new S3Event(entry.type(), entry.change())).toList();
  }

  @Override
  public void markDone(int count) {
    finishedEventNames = page.stream().limit(count).map(EventPage.Entry::name).toList();
  }
}
