package io.kittenfs.store.command;

import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.VersionId;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;

/**
 * As {@link TagCommand}, for any version of a key. A delete marker stays as it is.
 *
 * @param id the value of its {@link VersionId}
 */
@SuppressWarnings("ArrayRecordComponent")
public record TagVersionCommand(int slot, Key key, long id, byte[] tags, long nowMillis)
    implements StoreCommand<Optional<Metadata>> {

  @Override
  public Optional<Metadata> apply(StoreTransaction transaction) {
    Optional<HistoryEntry> found =
        History.of(transaction, slot, key, nowMillis)
            .entries()
            .find(new VersionId(id), KeyHistory.VERSIONS);
    if (found.isEmpty() || found.get().isMarker()) {
      return found.map(HistoryEntry::metadata);
    }
    TagCommand ofPresent = new TagCommand(slot, key.hash(), tags, nowMillis);
    HistoryEntry entry = found.get();
    if (entry.layer() == Layer.VALUES) {
      return ofPresent.apply(transaction);
    }
    SlotState state = transaction.view().slot(slot);
    StoredRecord tagged =
        new StoredRecord(ofPresent.tagged(entry.metadata()), entry.record().value());
    transaction.writeKeepingValue(
        slot, Layer.VERSIONS.in(state.generation()), entry.address(), entry.record(), tagged);
    transaction.logChange(slot, state, entry.address());
    return Optional.of(tagged.metadata());
  }
}
