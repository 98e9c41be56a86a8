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
  public boolean covers(ListingEntry kept) {
    return since.isEmpty()
        || (!kept.deletedAt().isBefore(since.get())
            && (!withReplaced || kept.modifiedAt().isBefore(since.get())));
  }

  /**
   * Whether a kept value may take the place of the present one. Undo exchanges the two, so only
   * going back in time makes it safe to repeat. Of two from one millisecond, the kept one is older
   * if it was replaced in that millisecond, too.
   */
  public static boolean isOlder(ListingEntry kept, ListingEntry present) {
    return kept.modifiedAt().equals(present.modifiedAt())
        ? kept.deletedAt().equals(present.modifiedAt())
        : kept.modifiedAt().isBefore(present.modifiedAt());
  }
}
