package io.kittenfs.master.notify;

import io.kittenfs.keys.GroupFeeds;
import io.kittenfs.model.event.EventQueue;
import io.kittenfs.s3.events.S3Event;
import io.kittenfs.wire.feed.EventPage;
import io.kittenfs.wire.feed.EventRequest;
import java.util.List;

/** The part of a queue that one group has. */
final class QueueInGroup implements EventSource {
  /** After a crash, the receiver may get so many events again. */
  private static final int PAGE_EVENTS = EventRequest.MAX_EVENTS;

  private final GroupFeeds feeds;
  private final int group;
  private final EventQueue queue;
  private List<EventPage.Entry> page = List.of();
  private List<String> done = List.of();

  QueueInGroup(GroupFeeds feeds, int group, EventQueue queue) {
    this.feeds = feeds;
    this.group = group;
    this.queue = queue;
  }

  @Override
  public List<S3Event> read() {
    if (!feeds.groups().contains(group)) {
      // Its slots have taken their events along.
      return List.of();
    }
    page = feeds.events(group, new EventRequest(done, queue.prefix(), PAGE_EVENTS, true)).events();
    done = List.of();
    return page.stream().map(entry -> new S3Event(entry.type(), entry.change())).toList();
  }

  @Override
  public void done(int count) {
    done = page.stream().limit(count).map(EventPage.Entry::name).toList();
  }
}
