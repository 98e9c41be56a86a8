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
  ListingEntry presentValue;

  /** The value before the token's last changes; null if the history shows none. */
  VersionEntry valueBeforeToken;

  /** When the first of those changes happened; null if there is none. */
  Instant firstChangeAt;

  /**
   * The end of the latest time span in which the key had a value that is no longer kept, and whose
   * author is unknown.
   */
  Instant unknownAuthorUntil = Instant.EPOCH;

  private final Predicate<String> isAuthorThisToken;
  private final Instant since;
  private boolean wasChangedByOthersLater;
  private boolean hasEnded;

  TokenTrace(String key, Predicate<String> isAuthorThisToken, Instant since) {
    this.key = key;
    this.isAuthorThisToken = isAuthorThisToken;
    this.since = since;
  }

  void add(VersionEntry entry, VersionDetails details) {
    if (entry.latest()) {
      presentValue = entry.value();
    }
    if (details.lost() != null) {
      unknownAuthorUntil =
          Comparators.max(unknownAuthorUntil, Instant.ofEpochMilli(details.lost().to()));
    }
    // Count the end of a value as a change. A delete marker ends only when the next entry is
    // stored, which has been counted already.
    if (!hasEnded
        && entry.value() != null
        && entry.endedAt() != null
        && recordChange(entry.endedBy(), entry.endedAt())) {
      valueBeforeToken = entry;
    }
    Origin.BackupRestore added = details.added();
    // If a restore has added the entry with its saved id, that id does not show when the saved
    // token stored it.
    boolean isAdded =
        added != null
            && (isAuthorThisToken.test(added.by())
                || details.storedAt(entry).toEpochMilli() >= added.at());
    if (!hasEnded
        && recordChange(
            isAdded ? added.by() : entry.storedBy(),
            isAdded ? Instant.ofEpochMilli(added.at()) : details.storedAt(entry))) {
      valueBeforeToken = null;
    }
  }

  /**
   * Takes the key's next change into account, going back in time, and returns whether the token
   * made it at or after the start time.
   */
  private boolean recordChange(String author, Instant time) {
    if (author != null && isAuthorThisToken.test(author) && !time.isBefore(since)) {
      firstChangeAt = time;
      return true;
    }
    hasEnded = firstChangeAt != null;
    wasChangedByOthersLater |= firstChangeAt == null;
    return false;
  }

  Verdict verdict() {
    if (firstChangeAt == null) {
      return Verdict.UNTOUCHED;
    }
    if (valueBeforeToken == null && !unknownAuthorUntil.isBefore(since) && !hasEnded) {
      return wasChangedByOthersLater ? Verdict.OVERTAKEN : Verdict.LOST;
    }
    if (isAlreadyRestored()) {
      return Verdict.REVERTED;
    }
    return wasChangedByOthersLater
        ? Verdict.OVERTAKEN
        : valueBeforeToken == null ? Verdict.DELETE : Verdict.RESTORE;
  }

  /**
   * Whether the key already has its state from before the token's changes. Without versions, a
   * restored value moves to the top of the history and keeps its date, so digests and dates are
   * compared.
   */
  private boolean isAlreadyRestored() {
    if (valueBeforeToken == null) {
      return presentValue == null
          || (wasChangedByOthersLater && presentValue.modifiedAt().isBefore(firstChangeAt));
    }
    return wasChangedByOthersLater
        && presentValue != null
        && Objects.equals(presentValue.digest(), valueBeforeToken.value().digest())
        && presentValue.modifiedAt().equals(valueBeforeToken.value().modifiedAt());
  }
}
