package io.kittenfs.wire.feed;

import java.time.Duration;
import java.util.List;

/**
 * The keys that have recently changed in a group: the answer to {@code GET /local/hints}. A node
 * uses them to decide which of the requests that wait for changes should read the feed again.
 *
 * @param index of the last command of the group that these hints cover
 * @param slots the slots that have arrived, so that any of their keys may have changed
 * @param gap whether any key may have changed
 */
public record ChangeHints(long index, List<String> keys, List<Integer> slots, boolean gap) {
  /** How long a leader waits before it answers that nothing has changed. */
  public static final Duration MAX_WAIT = Duration.ofSeconds(1);
}
