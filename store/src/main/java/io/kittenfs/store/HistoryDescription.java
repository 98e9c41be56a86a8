package io.kittenfs.store;

import com.google.common.base.Strings;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Origin;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.Versioning;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.wire.ListedKey;
import java.time.Instant;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The history of a key as users see it. Not thread-safe. */
record HistoryDescription(KeyHistory history, ExpiryTime time, Supplier<Versioning> versioning) {

  /** The entries of some layers below an id, the newest first. */
  Stream<VersionEntry> below(long id, Set<Layer> layers) {
    return history
        .below(id, layers)
        .filter(this::exists)
        .map(entry -> describe(entry, isLatest(entry)));
  }

  /** A version that has expired is about to become an old one. Any other such value is gone. */
  boolean exists(HistoryEntry entry) {
    return !time.isOver(entry.record())
        || (entry.layer() == Layer.VALUES
            && (entry.metadata().hasId() || versioning.get() == Versioning.ENABLED));
  }

  private boolean isLatest(HistoryEntry entry) {
    return entry.isMarker()
        ? history.newest(KeyHistory.VERSIONS).orElseThrow().id() == entry.id()
        : entry.layer() == Layer.VALUES && !time.isOver(entry.record());
  }

  /**
   * The value that the key had just before a version; empty if it had none. It counts as the latest
   * one if restoring it would change nothing, so that restoring it can be repeated.
   */
  Optional<VersionEntry> at(long end) {
    Optional<HistoryEntry> then =
        history
            .next(end, KeyHistory.ALL)
            .filter(this::exists)
            .filter(entry -> !hasEnded(entry, end));
    if (then.isEmpty()) {
      return fromLater(end);
    }
    return then.filter(entry -> !entry.isMarker())
        .map(entry -> describe(entry, isLikePresent(entry)));
  }

  private static boolean hasEnded(HistoryEntry entry, long end) {
    // A version lasts until the next one, so that one which was removed leaves no gap.
    return entry.isForUndo()
        ? entry.metadata().version() < end
        : entry.metadata().expires().filter(Metadata.timeOf(end)::isAfter).isPresent();
  }

  /**
   * Undo gives a value a later id, but leaves its time. Among such values the time decides, and not
   * their order, which each undo changes. A value may also have come with its time, as from a
   * backup. Otherwise the oldest entry shows whether there was one.
   */
  private Optional<VersionEntry> fromLater(long end) {
    Instant moment = Metadata.timeOf(end);
    Optional<HistoryEntry> oldest = Optional.empty();
    Optional<HistoryEntry> restored = Optional.empty();
    Optional<HistoryEntry> dated = Optional.empty();
    Iterator<HistoryEntry> later =
        history
            .below(Long.MAX_VALUE, KeyHistory.ALL)
            .takeWhile(entry -> entry.id() >= end)
            .filter(this::exists)
            .iterator();
    while (later.hasNext()) {
      oldest = Optional.of(later.next());
      Metadata value = oldest.get().metadata();
      if (value.isMarker() || !value.modified().isBefore(moment)) {
        continue;
      }
      if (value.origin().is(Origin.Trait.RESTORED)) {
        if (restored.isEmpty() || value.modified().isAfter(restored.get().metadata().modified())) {
          restored = oldest;
        }
      } else if (!value.hasId()) {
        dated = oldest;
      }
    }
    Optional<HistoryEntry> found = restored.isPresent() ? restored : dated;
    if (found.isPresent()) {
      return found.map(entry -> describe(entry, isLikePresent(entry)));
    }
    return oldest
        .map(HistoryEntry::metadata)
        .filter(
            value -> value.created().isBefore(moment) && !value.created().equals(value.modified()))
        .map(
            value ->
                new VersionEntry(
                    value.key().text(),
                    null,
                    VersionEntry.Kind.LOST,
                    false,
                    false,
                    false,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null));
  }

  /**
   * The times must be equal, too. The same bytes that were stored again may expire, and a recovery
   * deletes them with everything else that is new.
   */
  private boolean isLikePresent(HistoryEntry entry) {
    Metadata then = entry.metadata();
    return history
        .newest(Set.of(Layer.VALUES))
        .filter(present -> !time.isOver(present.record()))
        .map(HistoryEntry::metadata)
        .filter(
            present ->
                present.digest().equals(then.digest())
                    && present.fields().withoutLock().equals(then.fields().withoutLock())
                    && present.modified().equals(then.modified())
                    && present.expires().equals(then.expires()))
        .isPresent();
  }

  private VersionEntry describe(HistoryEntry entry, boolean isLatest) {
    Metadata metadata = entry.metadata();
    Origin origin = metadata.origin();
    boolean hasEnded = entry.layer() != Layer.VALUES && !(entry.isMarker() && isLatest);
    return new VersionEntry(
        metadata.key().text(),
        new VersionId(entry.id()).text(),
        entry.isMarker()
            ? VersionEntry.Kind.MARKER
            : entry.isForUndo() ? VersionEntry.Kind.UNDO : VersionEntry.Kind.VERSION,
        isLatest,
        !entry.isForUndo() && !metadata.hasId(),
        entry.layer() == Layer.HELD || origin.is(Origin.Trait.HELD),
        origin.born() == 0 ? metadata.modified() : Metadata.timeOf(origin.born()),
        hasEnded
            ? metadata.written()
            : metadata.expires().filter(end -> time.isOver(entry.record())).orElse(null),
        Strings.emptyToNull(origin.storedBy()),
        Strings.emptyToNull(origin.endedBy()),
        entry.isMarker() ? null : ListedKey.entryOf(entry.readable().metadata()),
        ListedKey.lockOf(metadata));
  }
}
