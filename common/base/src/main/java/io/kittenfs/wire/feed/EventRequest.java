package io.kittenfs.wire.feed;

import com.google.common.base.Preconditions;
import java.util.List;

/**
 * Asks the leader of a group for events that wait: the body of {@code POST /local/events}.
 *
 * @param done the names of events to remove first
 * @param prefix how the names of the wanted events begin
 * @param limit the most events of each queue
 * @param withChanges false for only the names
 */
public record EventRequest(List<String> done, String prefix, int limit, boolean withChanges) {
  /** The maximum of {@code limit}, and the maximum number of names in {@code done}. */
  public static final int MAX_EVENTS = 500;

  /** Asks for the name of the oldest event in each queue. */
  public static final EventRequest OLDEST_OF_EACH_QUEUE = new EventRequest(List.of(), "", 1, false);

  /** Checks that nothing is missing. */
  public EventRequest {
    Preconditions.checkArgument(done != null && prefix != null && limit > 0 && limit <= MAX_EVENTS);
  }
}
