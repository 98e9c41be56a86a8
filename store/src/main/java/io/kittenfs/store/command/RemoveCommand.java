package io.kittenfs.store.command;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Origin;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.history.Removal;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;
import java.util.Set;

/**
 * Deletes a key, or removes entries of its history, if the condition holds. Returns the marker that
 * it has added, or else a value that it has removed; empty if nothing has changed.
 *
 * @param condition must hold for the present value, or for the one version that is removed
 * @param nowMillis the leader's clock, in milliseconds since 1970
 */
public record RemoveCommand(
    int slot,
    Key key,
    Removal removal,
    Precondition condition,
    long nowMillis,
    WriteContext context)
    implements KeyChange {

  @Override
  public Optional<Metadata> change(StoreTransaction transaction) {
    History history = History.of(transaction, slot, key, nowMillis);
    if (removal.kind() == Removal.Kind.VERSION) {
      transaction.gaps().recordGapsPerKey();
    }
    transaction.locks().noteWallClock(nowMillis);
    if (removal.bypassesGovernance()) {
      transaction.locks().bypassGovernance();
    }
    Optional<StoredRecord> result;
    if (removal.isOrdinaryWithoutVersions()
        && !(removal.kind() == Removal.Kind.VERSION && history.hasVersions())) {
      result = delete(transaction, history);
    } else if (context.holds()) {
      throw new Refusal(
          ErrorCode.FORBIDDEN,
          "The right safe_write removes no version, because that cannot be undone. Nothing was changed.");
    } else {
      result =
          switch (removal.kind()) {
            case FOREVER -> removeKeyAndHistory(transaction, history);
            case HELD ->
                new PurgeCommand(slot, key, removal, Long.MAX_VALUE, nowMillis, context)
                    .purge(history)
                    .first();
            case PURGE -> purge(transaction.locks(), history);
            default -> removeVersion(transaction.locks(), history);
          };
    }
    assert history.isConsistent() : key;
    return result.map(StoredRecord::metadata);
  }

  private Optional<StoredRecord> delete(StoreTransaction transaction, History history) {
    Optional<StoredRecord> present = history.present();
    condition.require(present.map(StoredRecord::metadata));
    if (!history.hasRow()) {
      if (removal.kind() != Removal.Kind.MARK || !history.hasVersions()) {
        return Optional.empty();
      }
      // Apply the quota to this delete marker; otherwise markers for keys that never existed could
      // fill the disk.
      transaction.usage().enforceQuotas();
    } else if (present.isPresent() && !context.keeps()) {
      // The deleted value is not kept for undo. Remove the older kept value, too, so that an undo
      // of this deletion does not bring back the wrong value.
      history.entries().newest(Set.of(Layer.KEPT)).ifPresent(history::remove);
    }
    return history
        .delete(transaction.nextVersion(history.time().millis()), removal.deletion())
        .or(() -> present);
  }

  /**
   * Removes the key with its history. If one command cannot remove everything, this returns the
   * newest entry, below which a {@link PurgeCommand} goes on.
   */
  private Optional<StoredRecord> removeKeyAndHistory(
      StoreTransaction transaction, History history) {
    Optional<StoredRecord> present = history.present();
    condition.require(present.map(StoredRecord::metadata));
    PurgeCommand.Step step =
        new PurgeCommand(slot, key, removal, Long.MAX_VALUE, nowMillis, context).purge(history);
    if (present
        .filter(value -> value.metadata().modified().isBefore(removal.since()))
        .isPresent()) {
      return step.next() > 0 ? present : step.first();
    }
    boolean needsMarker =
        step.next() > 0
            || history
                .entries()
                .newest(Set.of(Layer.VERSIONS))
                .filter(newest -> !newest.isMarker())
                .isPresent();
    if (!history.hasRow() && !needsMarker) {
      return step.first();
    }
    long version = transaction.nextVersion(history.time().millis());
    history.dropPresent();
    Optional<StoredRecord> marker =
        needsMarker ? Optional.of(history.addDeleteMarker(version)) : Optional.empty();
    return step.next() > 0 ? marker : present.or(step::first);
  }

  private Optional<StoredRecord> removeVersion(LockGuard locks, History history) {
    Optional<HistoryEntry> entry =
        history
            .entries()
            .find(removal.version(), KeyHistory.VERSION_LAYERS)
            .filter(found ->
                removal.kind() == Removal.Kind.VERSION
                    || (isRemovableByLifecycle(locks, history, found)
                        && isAsOldAsScanned(history, found)));
    condition.require(
        entry.filter(found -> !found.isMarker()).map(found -> found.recordForReaders().metadata()));
    entry.ifPresent(history::removeVersion);
    return entry.map(HistoryEntry::recordForReaders);
  }

  /** Checks the parts of the condition that the metadata of one version cannot show. */
  private boolean isAsOldAsScanned(History history, HistoryEntry entry) {
    return !(condition instanceof Precondition.AsScanned scanned)
        || (entry.metadata().written().toEpochMilli() <= scanned.endedMillis()
            && (scanned.markerId() == 0
                || history.entries().newest(KeyHistory.VERSION_LAYERS).orElseThrow().id()
                    == scanned.markerId())
            && history
                .entries()
                .entriesOlderThan(Long.MAX_VALUE, KeyHistory.VERSION_LAYERS)
                .limit(scanned.newerVersions())
                .allMatch(newer -> newer.id() > entry.id()));
  }

  /**
   * Removes an entry despite its lock, but only one that a token has stored. In a cluster without a
   * secret, anybody can pose as a worker and ask for this, but there no entry comes from a token.
   */
  private Optional<StoredRecord> purge(LockGuard locks, History history) {
    Optional<HistoryEntry> entry =
        history
            .entries()
            .find(removal.version(), KeyHistory.ALL_LAYERS)
            .filter(found -> !found.metadata().origin().sender().isEmpty());
    locks.ignoreAllLocks();
    entry.ifPresent(history::removeVersion);
    return entry.map(HistoryEntry::recordForReaders);
  }

  /**
   * Whether a lifecycle rule may remove an entry. The rule skips entries that must stay, and tries
   * again the next day.
   */
  private static boolean isRemovableByLifecycle(
      LockGuard locks, History history, HistoryEntry entry) {
    Metadata old = entry.metadata();
    return !history.affectsPresentValue(entry)
        && !locks.protects(entry.layer(), old)
        && !(old.origin().is(Origin.Trait.HELD)
            && old.written().toEpochMilli() > locks.times().heldUpTo());
  }
}
