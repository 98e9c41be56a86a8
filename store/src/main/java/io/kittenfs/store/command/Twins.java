package io.kittenfs.store.command;

import com.google.common.collect.Iterables;
import io.kittenfs.model.VersionId;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.StoredRecord;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Lets a restored version share its bytes with the version that it came from, so that going back
 * takes no room. Such versions are twins, and form a ring by their ids. Exactly one has the bytes:
 * the present value, if it is among them. The others are links.
 */
public final class Twins {
  /**
   * How often one token may restore a version without copying its bytes. Each such restore leaves
   * two small rows that no quota counts, so further restores make ordinary copies. The limit
   * applies per token, so that a stolen token cannot use up the restores of other tokens.
   */
  public static final int MAX_FREE_RESTORES = 8;

  private final History history;

  Twins(History history) {
    this.history = history;
  }

  /** Whether a token may restore a version without a copy of its bytes. */
  public static boolean mayRestoreWithoutCopy(KeyHistory entries, HistoryEntry old, String author) {
    return Stream.concat(Stream.of(old), entries.versionsSharingBytesWith(old).stream())
            .sorted(Comparator.comparingLong(HistoryEntry::id))
            .skip(1)
            .filter(copy -> copy.metadata().origin().storedBy().equals(author))
            .count()
        < MAX_FREE_RESTORES;
  }

  /**
   * Links a new version into the ring of versions that share the bytes of {@code member}, and
   * returns its record. The caller adds that record to the history.
   */
  StoredRecord joinRing(HistoryEntry member, StoredRecord newVersion) {
    history.replace(member, member.record().withTwin(newVersion.metadata().historyId()));
    return newVersion
        .asLinkWithoutBytes()
        .withTwin(
            member.sharesBytesWithOtherVersions()
                ? member.metadata().origin().twin()
                : member.id());
  }

  /**
   * Turns the entry that has the bytes into a link, and returns the twin's record with those bytes.
   * The caller writes that record.
   */
  StoredRecord moveBytes(HistoryEntry holder, StoredRecord link) {
    HistoryEntry current = reread(holder);
    history.replace(current, current.record().asLinkWithoutBytes());
    return link.withBytesOf(current.record());
  }

  /**
   * Removes an entry with the given action, and closes the ring of its twins. If the entry has the
   * bytes, a twin gets them.
   */
  void removeFromRing(HistoryEntry entryToRemove, Consumer<HistoryEntry> removal) {
    // Read the entry again: the removal of another twin may have changed it.
    HistoryEntry entry =
        entryToRemove.sharesBytesWithOtherVersions() ? reread(entryToRemove) : entryToRemove;
    List<HistoryEntry> others =
        entry.sharesBytesWithOtherVersions()
            ? history.entries().versionsSharingBytesWith(entry)
            : List.of();
    removal.accept(entry);
    if (!others.isEmpty()) {
      HistoryEntry previous = Iterables.getLast(others);
      StoredRecord closed = previous.record().withTwin(others.size() == 1 ? 0 : others.get(0).id());
      history.replace(previous, entry.isLink() ? closed : closed.withBytesOf(entry.record()));
    }
  }

  private HistoryEntry reread(HistoryEntry entry) {
    return history
        .entries()
        .find(new VersionId(entry.id()), KeyHistory.VERSION_LAYERS)
        .orElseThrow();
  }
}
