package io.kittenfs.store.command;

import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.VersionId;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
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
    History history = History.of(transaction, slot, key, nowMillis);
    Optional<HistoryEntry> found = history.entries().find(new VersionId(id), KeyHistory.VERSIONS);
    if (found.isEmpty() || found.get().isMarker()) {
      return found.map(HistoryEntry::metadata);
    }
    Metadata tagged = TagCommand.tagged(found.get().metadata(), tags);
    transaction.usage().enforceQuotas();
    history.rewrite(found.get(), new StoredRecord(tagged, found.get().record().value()));
    return Optional.of(tagged);
  }
}
