package io.kittenfs.wire.feed;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.model.event.EventType;
import java.util.List;

/**
 * The answer to an {@link EventRequest}.
 *
 * @param events by queue, the oldest first
 * @param waiting the number of all events in the slots that were read
 * @param slots how many slots were read; one that is about to leave is not
 * @param writeVersion the version of the {@link io.kittenfs.model.bucket.WriteRules} that the store
 *     obeys
 */
public record EventPage(List<Entry> events, long waiting, int slots, long writeVersion) {
  /**
   * An event. Its type and its change are null if only names were asked for.
   *
   * @param name see {@link io.kittenfs.model.event.EventQueue}
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Entry(String name, EventType type, ObjectChange change) {}
}
