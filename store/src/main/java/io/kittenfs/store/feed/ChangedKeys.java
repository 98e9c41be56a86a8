package io.kittenfs.store.feed;

import io.kittenfs.model.BucketName;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.VersionId;
import io.kittenfs.store.record.ChangeMark;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.runtime.PageTimer;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.feed.FeedRequest;
import io.kittenfs.wire.feed.ObjectChange;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects the changed keys for one page of the feed, each once and with its present state. Not
 * thread-safe.
 */
final class ChangedKeys {
  /**
   * A key counts as one more entry against the limit of the page for each this many bytes of its
   * name, so long keys make a page shorter.
   */
  private static final int BYTES_PER_KEY = 128;

  private final Map<Key, ListedKey> found = new LinkedHashMap<>();
  private final boolean reportsObjectChanges;
  private final Map<String, Instant> deletionsHiddenUntil;
  private final PageTimer timer;
  private int remainingEntries;
  private int reads;
  private boolean hasClosedDeletion;

  ChangedKeys(FeedRequest request, PageTimer timer) {
    this.timer = timer;
    this.remainingEntries = request.limit();
    this.reportsObjectChanges = request.objects();
    this.deletionsHiddenUntil = request.closedUntil();
  }

  boolean isFull() {
    return remainingEntries <= 0 || !timer.hasTimeAfter(reads);
  }

  /**
   * Adds a key if it has changed since a version. An expired value is reported as present until it
   * is removed.
   *
   * @param afterVersion only changes with a higher version are added; 0 adds any key that has a
   *     value
   * @param isKnownToHaveChanged whether the key is known to have changed, even if no change mark
   *     records that. A change mark is the row that records a deletion, an expiry, or a change of
   *     tags or time to live
   */
  void add(
      StoreView view, int generation, Key key, long afterVersion, boolean isKnownToHaveChanged) {
    reads++;
    Optional<StoredRecord> value = view.record(key.slot(), generation, key.hash());
    Predicate<StoredRecord> isNew = record -> record.metadata().version() > afterVersion;
    if (value.filter(isNew).isPresent()) {
      add(present(value.get().metadata()));
      return;
    }
    Optional<StoredRecord> mark =
        afterVersion == 0 && !isKnownToHaveChanged
            ? Optional.empty()
            : view.record(Layer.MARKS, key.slot(), generation, key.hash());
    if (!isKnownToHaveChanged && mark.filter(isNew).isEmpty()) {
      return;
    }
    if (value.isEmpty()) {
      Instant earliest =
          mark.map(it -> it.metadata().written()).orElse(Metadata.timeOf(afterVersion));
      hasClosedDeletion |=
          BucketName.of(key)
              .map(deletionsHiddenUntil::get)
              .filter(end -> !earliest.isAfter(end))
              .isPresent();
      add(
          reportsObjectChanges
              ? removal(view, generation, key, mark)
              : ListedKey.ofRemoved(key, mark.filter(ChangeMark.EXPIRED::isStoredIn).isPresent()));
    } else if (!reportsObjectChanges) {
      add(present(value.get().metadata()));
    }
  }

  private void add(ListedKey change) {
    found.put(change.key(), change);
    remainingEntries -= 1 + change.key().utf8().length / BYTES_PER_KEY;
  }

  private ListedKey present(Metadata value) {
    return reportsObjectChanges
        ? ObjectChange.stored(value, value.version(), dateOf(value)).toListedKey()
        : ListedKey.of(value);
  }

  /**
   * Describes the deletion of a key. The version of a deletion is one below that of the change mark
   * that records it. By that version, this method finds the delete marker or the value kept for
   * undo, which name the author.
   */
  private static ListedKey removal(
      StoreView view, int generation, Key key, Optional<StoredRecord> mark) {
    long sequence =
        mark.map(it -> it.metadata().version()).orElseGet(() -> view.lastVersion().version());
    Predicate<Metadata> isOfThis = entry -> entry.version() == sequence - 1;
    Optional<Metadata> marker =
        Stream.of(sequence - 1, 0L)
            .flatMap(id ->
                view.record(Layer.VERSIONS, key.slot(), generation, key.hash().withId(id)).stream())
            .map(StoredRecord::metadata)
            .filter(isOfThis.and(Metadata::isMarker))
            .findFirst();
    String author =
        marker
            .map(it -> it.origin().storedBy())
            .or(() ->
                view.record(Layer.KEPT, key.slot(), generation, key.hash())
                    .map(StoredRecord::metadata)
                    .filter(isOfThis)
                    .map(it -> it.origin().endedBy()))
            .orElse("");
    return new ObjectChange(
            key.text(),
            sequence,
            null,
            Map.of(),
            marker.map(it -> new VersionId(it.hasId() ? it.historyId() : 0).text()).orElse(null),
            author,
            mark.map(it -> dateOf(it.metadata())).orElse(null))
        .toListedKey();
  }

  private static Instant dateOf(Metadata change) {
    return change.hasOwnDates() ? change.written() : null;
  }

  /** Whether the page names a deleted key of which the consumer must not learn. */
  boolean hasClosedDeletion() {
    return hasClosedDeletion;
  }

  boolean has(Key key) {
    return found.containsKey(key);
  }

  List<ListedKey> all() {
    return List.copyOf(found.values());
  }
}
