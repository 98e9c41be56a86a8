package io.kittenfs.store.command;

import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.VersionId;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;

/**
 * Replaces the tags of one version of a key, as {@link TagCommand} does for the present value.
 * Returns the new metadata; empty if there is no such version. A delete marker is not changed.
 *
 * @param id the value of its {@link VersionId}
 */
@SuppressWarnings("ArrayRecordComponent")
public record TagVersionCommand(int slot, Key key, long id, byte[] tags, long nowMillis)
    implements StoreCommand<Optional<Metadata>> {

  @Override
  public Optional<Metadata> apply(StoreTransaction transaction) {
    History history = History.of(transaction, slot, key, nowMillis);
    Optional<HistoryEntry> found =
        history.entries().find(new VersionId(id), KeyHistory.VERSION_LAYERS);
    if (found.isEmpty() || found.get().isMarker()) {
      return found.map(HistoryEntry::metadata);
    }
    Metadata tagged = TagCommand.tagged(found.get().metadata(), tags);
    transaction.usage().enforceQuotas();
    history.rewrite(found.get(), new StoredRecord(tagged, found.get().record().value()));
    return Optional.of(tagged);
  }
}
