package io.kittenfs.master.notify.source;

import com.google.common.collect.Ordering;
import io.kittenfs.wire.feed.EventPage;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * The events of a queue that were dropped, so that its receiver lacks them.
 *
 * @param count an upper bound of the number of lost events
 * @param first when the oldest one happened; null without any
 * @param last when the newest one happened; null without any
 * @param hasUnknown whether further ones may be missing, from before the stores queued events
 */
public record LostEvents(long count, Instant first, Instant last, boolean hasUnknown) {
  public static final LostEvents UNKNOWN = new LostEvents(0, null, null, true);

  /** Summarizes the given dropped events. The list must not be empty. */
  public static LostEvents of(List<EventPage.Entry> events) {
    List<Instant> times = events.stream().map(event -> event.change().happenedAt()).toList();
    return new LostEvents(times.size(), Collections.min(times), Collections.max(times), false);
  }

  public LostEvents plus(LostEvents other) {
    return new LostEvents(
        count + other.count,
        Ordering.<Instant>natural().nullsLast().min(first, other.first),
        Ordering.<Instant>natural().nullsFirst().max(last, other.last),
        hasUnknown || other.hasUnknown);
  }
}
