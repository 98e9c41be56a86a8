package io.kittenfs.store.command;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.Timeline;
import io.kittenfs.model.VersionId;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;

/**
 * Makes a former value the present one. Returns the new metadata; empty if there is no such value.
 * An old version is restored as {@linkplain Twins a twin}, a new version that shares its bytes.
 * Where that is not possible, the caller must put a copy of the version instead.
 *
 * @param id the id of the value; 0 for the newest former value, so that a second command reverts
 *     the first
 * @param condition must hold for the present value, or nothing changes
 * @param nowMillis the leader's clock, in milliseconds since 1970
 */
public record RestoreCommand(
    int slot, Key key, long id, Precondition condition, long nowMillis, WriteContext context)
    implements KeyChange {

  @Override
  public Optional<Metadata> change(StoreTransaction transaction) {
    History history = History.of(transaction, slot, key, nowMillis);
    condition.require(history.present().map(StoredRecord::metadata));
    Optional<HistoryEntry> wanted =
        id == 0
            ? history.entries().newestRestorable(history.time())
            : history
                .entries()
                .find(new VersionId(id), KeyHistory.ALL_LAYERS)
                .filter(entry -> !history.time().hasExpired(entry.record()));
    if (wanted.isEmpty()) {
      return Optional.empty();
    }
    StoredRecord restored = restore(transaction, history, wanted.get());
    Timeline timeline = restored.metadata().origin().timeline();
    if (id != 0 && timeline.expiringSince() != 0) {
      // Drop a time to live that was added after the value was stored: it would delete the value
      // again.
      HistoryEntry expiring = new HistoryEntry(Layer.VALUES, restored);
      restored = restored.withExpiry(Optional.empty()).with(timeline.expiringFrom(0));
      history.rewrite(expiring, restored);
    }
    assert history.isConsistent() : key;
    return Optional.of(restored.metadata());
  }

  private StoredRecord restore(
      StoreTransaction transaction, History history, HistoryEntry entryToRestore) {
    if (entryToRestore.layer() == Layer.VALUES) {
      return entryToRestore.record();
    }
    if (entryToRestore.isForUndo()) {
      transaction.usage().enforceQuotasOfUndo();
      return history.restoreFromUndo(entryToRestore, transaction.nextVersion(nowMillis));
    }
    if (entryToRestore.isMarker()
        || !Twins.mayRestoreWithoutCopy(history.entries(), entryToRestore, context.author())) {
      throw changedMeanwhile();
    }
    return history.restoreVersion(entryToRestore, transaction.nextVersion(nowMillis));
  }

  /** The refusal of a restore that was prepared for another state of its key. */
  public static Refusal changedMeanwhile() {
    return new Refusal(
        ErrorCode.UNAVAILABLE, "The key has changed meanwhile. Nothing was restored; try again.");
  }
}
