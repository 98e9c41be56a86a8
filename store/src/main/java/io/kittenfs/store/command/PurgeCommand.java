package io.kittenfs.store.command;

import com.google.common.collect.Iterables;
import io.kittenfs.model.Key;
import io.kittenfs.model.history.Removal;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoredRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Continues a removal of a key's former values that was too large for one {@link RemoveCommand}.
 * Returns the id below which the next command must continue; 0 if the removal is complete.
 *
 * @param removal removes a whole history, or its held values
 * @param below only entries with a lower id, so that entries that were added meanwhile stay
 * @param nowMillis the leader's clock, in milliseconds since 1970
 */
public record PurgeCommand(
    int slot, Key key, Removal removal, long below, long nowMillis, WriteContext context)
    implements StoreCommand<Long> {
  /** The most entries that one command reads, because it holds up the writes behind it. */
  public static final int MAX_ENTRIES = 128;

  /**
   * @param first one of the entries that the step has removed
   * @param next the id below which to go on; 0 at the end
   */
  record Step(Optional<StoredRecord> first, long next) {}

  @Override
  public Long apply(StoreTransaction transaction) {
    History history = History.of(transaction, slot, key, nowMillis);
    long next = purge(history).next();
    KeyHistory rest = history.entries();
    if (next == 0 && removal.kind() == Removal.Kind.FOREVER && rest.count(Layer.VERSIONS) == 1) {
      // Remove the last entry, too, if it is the delete marker that covered the purged versions.
      rest.newest(Set.of(Layer.VERSIONS)).filter(HistoryEntry::isMarker).ifPresent(history::remove);
    }
    assert history.isConsistent() : key;
    return next;
  }

  Step purge(History history) {
    Set<Layer> layers =
        removal.kind() == Removal.Kind.HELD ? Set.of(Layer.HELD) : Layer.WITH_FORMER_VALUES;
    List<HistoryEntry> found =
        history.entries().entriesOlderThan(below, layers).limit(MAX_ENTRIES).toList();
    List<HistoryEntry> unwanted =
        found.stream()
            .filter(entry -> !entry.metadata().modified().isBefore(removal.since()))
            .toList();
    unwanted.forEach(history::destroy);
    return new Step(
        unwanted.stream().findFirst().map(HistoryEntry::recordForReaders),
        found.size() < MAX_ENTRIES ? 0 : Iterables.getLast(found).id());
  }
}
