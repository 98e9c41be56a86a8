package io.kittenfs.commands.changes;

import com.google.common.collect.Comparators;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.model.Origin;
import io.kittenfs.wire.VersionDetails;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Finds what one token has done to one key since a time. It receives the key's history entry by
 * entry, the newest first, and keeps only a few entries. Not thread-safe.
 */
final class TokenTrace {
  /** What is needed to revert the token's last changes of the key. */
  enum Verdict {
    /** The token has not changed the key. */
    UNTOUCHED,
    /** The key is already as it was before those changes. */
    REVERTED,
    RESTORE,
    DELETE,
    /** Somebody else has changed the key since. */
    OVERTAKEN,
    /** The value from before those changes is no longer kept. */
    LOST
  }

  final String key;

  /** The present value; null if the key has none. */
  ListingEntry present;

  /** The value before the token's last changes; null if the history shows none. */
  VersionEntry before;

  /** When the first of those changes happened; null if there is none. */
  Instant firstChangeAt;

  /**
   * The end of the latest time span in which the key had a value that is no longer kept, and whose
   * author is unknown.
   */
  Instant forgottenUntil = Instant.EPOCH;

  private final Predicate<String> isToken;
  private final Instant since;
  private boolean isOvertaken;
  private boolean hasEnded;

  TokenTrace(String key, Predicate<String> isToken, Instant since) {
    this.key = key;
    this.isToken = isToken;
    this.since = since;
  }

  void add(VersionEntry entry, VersionDetails details) {
    if (entry.latest()) {
      present = entry.value();
    }
    if (details.lost() != null) {
      forgottenUntil = Comparators.max(forgottenUntil, Instant.ofEpochMilli(details.lost().to()));
    }
    // Count the end of a value as a change. A delete marker ends only when the next entry is
    // stored, which has been counted already.
    if (!hasEnded
        && entry.value() != null
        && entry.endedAt() != null
        && recordChange(entry.endedBy(), entry.endedAt())) {
      before = entry;
    }
    Origin.Added added = details.added();
    // If a restore has added the entry with its saved id, that id does not show when the saved
    // token stored it.
    boolean isAdded =
        added != null
            && (isToken.test(added.by()) || details.storedAt(entry).toEpochMilli() >= added.at());
    if (!hasEnded
        && recordChange(
            isAdded ? added.by() : entry.storedBy(),
            isAdded ? Instant.ofEpochMilli(added.at()) : details.storedAt(entry))) {
      before = null;
    }
  }

  /**
   * Takes the key's next change into account, going back in time, and returns whether the token
   * made it at or after the start time.
   */
  private boolean recordChange(String author, Instant time) {
    if (author != null && isToken.test(author) && !time.isBefore(since)) {
      firstChangeAt = time;
      return true;
    }
    hasEnded = firstChangeAt != null;
    isOvertaken |= firstChangeAt == null;
    return false;
  }

  Verdict verdict() {
    if (firstChangeAt == null) {
      return Verdict.UNTOUCHED;
    }
    if (before == null && !forgottenUntil.isBefore(since) && !hasEnded) {
      return isOvertaken ? Verdict.OVERTAKEN : Verdict.LOST;
    }
    if (isAlreadyRestored()) {
      return Verdict.REVERTED;
    }
    return isOvertaken ? Verdict.OVERTAKEN : before == null ? Verdict.DELETE : Verdict.RESTORE;
  }

  /**
   * Whether the key already has its state from before the token's changes. Without versions, a
   * restored value moves to the top of the history and keeps its date, so digests and dates are
   * compared.
   */
  private boolean isAlreadyRestored() {
    if (before == null) {
      return present == null || (isOvertaken && present.modifiedAt().isBefore(firstChangeAt));
    }
    return isOvertaken
        && present != null
        && Objects.equals(present.digest(), before.value().digest())
        && present.modifiedAt().equals(before.value().modifiedAt());
  }
}
