package io.kittenfs.wire.feed;

import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.wire.ListedKey;
import java.util.List;

/**
 * The answer to a {@link FeedRequest}.
 *
 * @param changes the present state of changed keys
 * @param cursor with new positions for the slots of this group
 * @param served the slots whose changes are complete in this page, unless there is {@code more}
 * @param gone whether changes after the cursor are no longer known; the other components are then
 *     meaningless
 */
public record FeedPage(
    List<ListedKey> changes,
    FeedCursor cursor,
    List<SlotRange> served,
    boolean more,
    boolean gone) {
  /** The answer to a cursor that is too old. */
  public static FeedPage ofExpiredCursor(FeedCursor cursor) {
    return new FeedPage(List.of(), cursor, List.of(), false, true);
  }
}
