package io.kittenfs.store.command;

import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.VersionId;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;

/**
 * Changes the retention period or the legal hold in the object lock of a version. Returns the
 * version's new metadata; empty if there is no such version. A delete marker is not changed.
 *
 * @param id the value of the version's {@link VersionId}; negative for the newest version
 * @param change the text of a lock for {@link ObjectLock#changedBy}; a lock with {@link
 *     ObjectLock#daysAfter} is instead a minimum to which the version's lock is raised
 * @param nowMillis the leader's clock, in milliseconds since 1970
 */
public record LockCommand(
    int slot,
    Key key,
    long id,
    String change,
    boolean bypassesGovernance,
    long nowMillis,
    WriteContext context)
    implements StoreCommand<Optional<Metadata>> {
  @Override
  public Optional<Metadata> apply(StoreTransaction transaction) {
    History history = History.of(transaction, slot, key, nowMillis);
    Optional<HistoryEntry> found =
        id < 0
            ? history.entries().newest(KeyHistory.VERSION_LAYERS)
            : history.entries().find(new VersionId(id), KeyHistory.VERSION_LAYERS);
    if (found.isEmpty() || found.get().isMarker()) {
      return found.map(HistoryEntry::metadata);
    }
    ObjectLock wanted = ObjectLock.parse(change);
    if (wanted.legalHold().equals(Optional.of(false))) {
      transaction.locks().allowLegalHoldRelease();
    } else {
      history.newLocks().requireValidLock(wanted);
    }
    boolean isMinimum = history.newLocks().isMinimum(wanted);
    // Raising a lock to a minimum may change its mode from governance to compliance, which the
    // lock guard only allows with the bypass.
    if (bypassesGovernance || isMinimum) {
      transaction.locks().bypassGovernance();
    }
    StoredRecord locked =
        isMinimum
            ? NewLocks.withAtLeast(found.get().record(), wanted)
            : found.get().record().with(ObjectLock.of(found.get().metadata()).changedBy(wanted));
    history.rewrite(found.get(), locked);
    return Optional.of(locked.metadata());
  }
}
