package io.kittenfs.store.command;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.VersionId;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;

/**
 * Moves a value that is kept or held back into the place of the present one. Returns the new
 * metadata; empty if there is no such value. An old version is restored by a put of its copy
 * instead.
 *
 * @param id of the value; 0 for the newest former one, so that a second command reverts the first
 * @param condition must hold for the present value, or nothing changes
 * @param nowMillis the leader's clock, in milliseconds since 1970
 */
public record RestoreCommand(int slot, Key key, long id, Precondition condition, long nowMillis)
    implements StoreCommand<Optional<Metadata>> {

  @Override
  public Optional<Metadata> apply(StoreTransaction transaction) {
    History history = History.of(transaction, slot, key, nowMillis);
    condition.require(history.present().map(StoredRecord::metadata));
    Optional<HistoryEntry> wanted =
        id == 0
            ? history.entries().former(history.time())
            : history
                .entries()
                .find(new VersionId(id), KeyHistory.ALL)
                .filter(entry -> !history.time().isOver(entry.record()));
    if (wanted.isEmpty() || wanted.get().layer() == Layer.VALUES) {
      return wanted.map(HistoryEntry::metadata);
    }
    if (!wanted.get().isForUndo()) {
      throw changedMeanwhile();
    }

    transaction.usage().obeyQuotas();
    history.remove(wanted.get());
    StoredRecord restored =
        history.store(wanted.get().record().withVersion(transaction.nextVersion(nowMillis)), true);
    assert history.isConsistent() : key;
    return Optional.of(restored.metadata());
  }

  /** The refusal of a restore that was prepared for another state of its key. */
  public static Refusal changedMeanwhile() {
    return new Refusal(
        ErrorCode.UNAVAILABLE, "The key has changed meanwhile. Nothing was restored; try again.");
  }
}
