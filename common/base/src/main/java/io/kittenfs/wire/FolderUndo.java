package io.kittenfs.wire;

import io.kittenfs.api.ListingEntry;
import java.time.Instant;
import java.util.Optional;

/**
 * Which kept values the undo of a folder brings back.
 *
 * @param since only keys that were changed since then
 * @param withReplaced whether keys that exist get their former value, too
 */
public record FolderUndo(Optional<Instant> since, boolean withReplaced) {

  /** The moment to which each key goes back; empty if each gets its last former value. */
  public Optional<Instant> time() {
    return since.filter(any -> withReplaced).map(start -> start.minusMillis(1));
  }

  /** Whether the times of a kept value are those that were asked for. */
  public boolean covers(ListingEntry keptValue) {
    return since.isEmpty()
        || (!keptValue.deletedAt().isBefore(since.get())
            && (!withReplaced || keptValue.modifiedAt().isBefore(since.get())));
  }

  /**
   * Whether a value kept for undo is older than the present value, and so may replace it. Undo
   * swaps the two, so without this check a repeated undo would swap them back. If both were stored
   * in the same millisecond, the kept one is older if it was also replaced in that millisecond.
   */
  public static boolean isOlder(ListingEntry keptValue, ListingEntry presentValue) {
    return keptValue.modifiedAt().equals(presentValue.modifiedAt())
        ? keptValue.deletedAt().equals(presentValue.modifiedAt())
        : keptValue.modifiedAt().isBefore(presentValue.modifiedAt());
  }
}
