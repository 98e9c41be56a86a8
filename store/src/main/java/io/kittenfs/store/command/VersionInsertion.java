package io.kittenfs.store.command;

import com.google.common.collect.Sets;
import com.google.common.math.LongMath;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.Origin;
import io.kittenfs.model.Origin.Trait;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.Span;
import io.kittenfs.model.Timeline;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.PutOutcome;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Adds a value from a backup to the history of its key, with its original version id. This
 * displaces no value, unless the put names the present one in its condition: that one then becomes
 * an old version. For reads as of a past time, the value counts as present only before this cluster
 * was created, because such a read must still return what readers really found in this cluster. The
 * result reports the value as created if it is now the newest entry.
 */
public class VersionInsertion {
  private static final Set<Layer> UNDO_LAYERS = Sets.immutableEnumSet(Layer.KEPT, Layer.HELD);

  private final StoreTransaction transaction;
  private final PutCommand put;
  private final GivenVersion version;

  protected VersionInsertion(StoreTransaction transaction, PutCommand put, GivenVersion version) {
    this.transaction = transaction;
    this.put = put;
    this.version = version;
  }

  PutOutcome run() {
    History history = History.of(transaction, put.slot(), put.key(), put.nowMillis());
    put.condition().require(history.present().map(StoredRecord::metadata));
    requireAcceptableVersion(transaction.view());
    StoredRecord saved = checkLock(history.newLocks(), buildSavedRecord());

    Optional<HistoryEntry> known = findExistingEntry(history.entries(), saved.metadata());
    if (known.isPresent()) {
      Metadata there = history.entries().withBytes(known.get()).recordForReaders().metadata();
      raiseLock(history, known.get(), ObjectLock.of(saved.metadata()));
      return new PutOutcome(there, false, true);
    }
    if (transaction.view().lockRule(put.key()).enabled()) {
      requireNoLockBelow(history);
    }

    long id = version.id().value();
    long next = freeIdAfter(history.entries(), id);
    transaction.raiseVersion(next);
    transaction.usage().enforceQuotas();
    boolean isNewest =
        version.kind() != GivenVersion.Kind.HELD
            && history
                .entries()
                .newest(KeyHistory.VERSION_LAYERS)
                .filter(newest -> newest.id() > id)
                .isEmpty();
    if (version.kind() == GivenVersion.Kind.HELD) {
      history.add(
          Layer.HELD,
          transaction.withDatesOfCommand(
              saved.withVersion(transaction.nextVersion(put.nowMillis()))));
    } else if (isNewest) {
      insertNewest(history, saved, next);
    } else {
      StoredRecord old =
          asOldVersion(saved, version.ended().orElse(Instant.ofEpochMilli(put.nowMillis())));
      Optional<HistoryEntry> twin = findVersionWithSameBytes(history.entries(), saved.metadata());
      history.add(
          Layer.VERSIONS, twin.map(member -> history.twins().joinRing(member, old)).orElse(old));
      if (twin.isPresent()) {
        // The new entry shares the bytes of an existing version, so no record refers to the bytes
        // that were sent. Report the write as a repeat, so that the caller discards them.
        return new PutOutcome(saved.metadata(), false, true);
      }
    }
    assert history.isConsistent() : put.key();
    Optional<StoredRecord> present =
        history.present().filter(record -> record.metadata().historyId() == id);
    return new PutOutcome(present.orElse(saved).metadata(), isNewest && version.ended().isEmpty());
  }

  /** The version keeps its lock, whose period may have been changed after its days had ended. */
  protected StoredRecord checkLock(NewLocks locks, StoredRecord given) {
    return locks.checkLockFromBackupInAnyMode(given);
  }

  /**
   * Extends the object lock of a history entry that exists already, because a later backup may have
   * a longer lock or a legal hold for the same version.
   */
  protected void raiseLock(History history, HistoryEntry existingEntry, ObjectLock backupLock) {
    ObjectLock own = ObjectLock.of(existingEntry.metadata());
    if (!existingEntry.isForUndo()
        && !own.governanceOutlastsComplianceOf(backupLock)
        && !own.atLeast(backupLock).equals(own)) {
      history.rewrite(existingEntry, existingEntry.record().with(own.atLeast(backupLock)));
    }
  }

  /**
   * Refuses an entry above a locked version, because undo and S3 clients would treat the entry as
   * the successor of that version.
   */
  protected void requireNoLockBelow(History history) {
    if (history
        .entries()
        .entriesOlderThan(version.id().value(), KeyHistory.VERSION_LAYERS)
        .anyMatch(older -> transaction.locks().protects(older.layer(), older.metadata()))) {
      throw new Refusal(
          ErrorCode.FORBIDDEN,
          "An older version of this key is locked, so no entry can be placed above it. Nothing was stored.");
    }
  }

  private Optional<HistoryEntry> findVersionWithSameBytes(KeyHistory entries, Metadata saved) {
    return VersionId.parse(version.origin().sameAs())
        .flatMap(id -> entries.find(id, KeyHistory.VERSION_LAYERS))
        .filter(other ->
            !saved.isMarker()
                && !other.isMarker()
                && other.metadata().hasId()
                && entries.entryWithBytesOf(other).metadata().digest().equals(saved.digest()));
  }

  /**
   * The first free id after this one. No two entries of a history may share an id, and a value that
   * is kept for undo may have the next id.
   */
  protected long freeIdAfter(KeyHistory entries, long id) {
    long next = id + 1;
    while (entries.find(new VersionId(next), UNDO_LAYERS).isPresent()) {
      next++;
    }
    return next;
  }

  /** Whether the version may follow the present value, as when an import catches up. */
  protected boolean replacesPresentValue() {
    return put.condition() instanceof Precondition.Matches;
  }

  /**
   * @param deleteMarkerId the id for a delete marker above the saved version
   */
  private void insertNewest(History history, StoredRecord saved, long deleteMarkerId) {
    if (replacesPresentValue()) {
      history.makePresentValueOld();
    }
    new Precondition.Absent().require(history.present().map(StoredRecord::metadata));
    if (version.ended().isEmpty()) {
      history.insertNewest(saved);
      return;
    }
    // The version has ended, but its successor is missing. A delete marker keeps it from becoming
    // the present value.
    history.add(Layer.VERSIONS, asOldVersion(saved, version.ended().get()));
    if (!saved.metadata().isMarker()) {
      history.add(
          Layer.VERSIONS,
          StoredRecord.deleteMarker(
              saved.metadata().key(),
              deleteMarkerId,
              new Origin(deleteMarkerId, Set.of(Trait.HAS_ID), "", ""),
              saved.metadata().hasOwnDates()
                  ? saved.metadata().stored()
                  : Metadata.timeOf(deleteMarkerId)));
    }
  }

  private StoredRecord asOldVersion(StoredRecord saved, Instant ended) {
    long version = LongMath.saturatedMultiply(ended.toEpochMilli(), Metadata.VERSIONS_PER_MILLI);
    StoredRecord old =
        saved
            .withVersion(Math.max(version, saved.metadata().historyId()))
            .withExpiry(Optional.empty());
    if (!saved.metadata().hasOwnDates()) {
      return old;
    }
    long stored = saved.metadata().stored().toEpochMilli();
    return old.withDates(stored, Math.max(stored, Math.min(put.nowMillis(), ended.toEpochMilli())));
  }

  private long idMillis() {
    return version.id().value() / Metadata.VERSIONS_PER_MILLI;
  }

  /** The origin of the version, without its traits. */
  protected Origin origin() {
    long founded = transaction.view().gapState().orElseThrow().founded();
    return new Origin(
        version.id().value(),
        Set.of(),
        version.origin().storedBy(),
        version.origin().endedBy(),
        Timeline.UNINTERRUPTED.presentOnlyIn(spansBefore(founded)),
        0,
        new Origin.BackupRestore(put.context().author(), put.nowMillis()),
        Origin.WriteTimes.NONE,
        0);
  }

  private List<Span> spansBefore(long foundedMillis) {
    List<Span> spans =
        version.origin().spans().isEmpty()
            ? List.of(
                new Span(
                    idMillis(),
                    version.ended().map(Instant::toEpochMilli).orElse(Span.OPEN_END_MILLIS)))
            : version.origin().spans();
    return spans.stream()
        .map(span -> span.before(foundedMillis))
        .filter(span -> !span.isEmpty())
        .toList();
  }

  private StoredRecord buildSavedRecord() {
    boolean isHeldValue = version.kind() == GivenVersion.Kind.HELD;
    boolean isMarker = version.kind() == GivenVersion.Kind.MARKER;
    Origin origin =
        origin()
            .with(Trait.HAS_ID, !isHeldValue && !version.isNull())
            .with(Trait.HELD, isHeldValue || version.origin().held())
            .with(Trait.UNDONE, isMarker && version.origin().undone());

    long id = version.id().value();
    Instant stored = version.origin().storedAt();
    return isMarker
        ? StoredRecord.deleteMarker(put.key(), id, origin, stored)
        : put.record(id, put.modified(), put.expires())
            .withOrigin(origin)
            .withDates(stored.toEpochMilli(), stored.toEpochMilli());
  }

  private void requireAcceptableVersion(StoreView view) {
    long id = version.id().value();
    if (id > view.lastVersion().version()
        && id / Metadata.VERSIONS_PER_MILLI > put.nowMillis() + SavedVersion.MAX_MILLIS_AHEAD) {
      throw new Refusal(
          ErrorCode.INVALID_REQUEST,
          "This version is from "
              + Metadata.timeOf(id)
              + ", later than the clock of this machine. Nothing was stored.");
    }
    if (version.kind() == GivenVersion.Kind.MARKER && put.value().size() > 0) {
      throw new Refusal(
          ErrorCode.INVALID_REQUEST, "A delete marker has no bytes. Nothing was stored.");
    }
    if (version.kind() != GivenVersion.Kind.HELD && view.versioning(put.key()) == Versioning.OFF) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "This bucket keeps no versions. Nothing was stored; kittenfs bucket set --versions turns them on.");
    }
  }

  /**
   * The existing entry with the id of the saved version, if any. Refuses the command if that entry
   * has other content.
   */
  private Optional<HistoryEntry> findExistingEntry(KeyHistory entries, Metadata saved) {
    Optional<HistoryEntry> known =
        entries
            .find(version.id(), KeyHistory.ALL_LAYERS)
            .or(() ->
                version.kind() != GivenVersion.Kind.HELD && version.isNull()
                    ? entries.find(VersionId.NULL, KeyHistory.VERSION_LAYERS)
                    : Optional.empty());
    if (known
        .filter(entry ->
            entry.isMarker() != saved.isMarker()
                || !entries.entryWithBytesOf(entry).metadata().digest().equals(saved.digest()))
        .isPresent()) {
      throw new PreconditionFailedException(
          Optional.of(known.get().recordForReaders().metadata().etag()),
          "The key has another value as this version. Nothing was stored.");
    }
    return known;
  }
}
