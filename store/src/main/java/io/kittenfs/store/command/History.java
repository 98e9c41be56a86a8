package io.kittenfs.store.command;

import static com.google.common.base.Verify.verify;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.Origin;
import io.kittenfs.model.Origin.Trait;
import io.kittenfs.model.Timeline;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.event.EventType;
import io.kittenfs.store.record.ChangeMark;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Changes the history of one key within a command. Each value that a change deletes or replaces
 * goes to {@link #retire}, which chooses the layer that keeps it (old versions, values kept for
 * undo, or held values). The layer determines how long the value stays.
 *
 * <p>The present value is the newest version. Without one, the newest version is a delete marker.
 */
public class History {
  private final StoreTransaction transaction;
  private final StoreView view;
  private final Timelines timelines;
  private final WriteContext context;
  private final int slot;
  private final SlotState state;
  private final int generation;
  private final Key key;
  private final ExpiryTime time;

  /** The key's record in the layer of present values, even if it has expired. */
  private Optional<StoredRecord> row;

  private final Versioning versioning;

  protected History(
      StoreTransaction transaction,
      int slot,
      Key key,
      Optional<StoredRecord> row,
      ExpiryTime time,
      WriteContext context) {
    this.transaction = transaction;
    this.view = transaction.view();
    this.timelines = transaction.timelines();
    this.context = context;
    this.slot = slot;
    this.state = view.slot(slot);
    this.generation = state.generation();
    this.key = key;
    this.time = time;
    this.row = row;

    // A key can have versions although versioning is off for it: this happens if the bucket's
    // setting is deleted while the versions are being written.
    Versioning setting = view.versioning(key);
    boolean hasVersions =
        setting != Versioning.OFF
            || row.filter(record -> record.metadata().hasId()).isPresent()
            || view.hasEntryIn(Layer.VERSIONS, slot, generation, key);
    boolean isLocked = row.filter(record -> !ObjectLock.of(record.metadata()).isNone()).isPresent();
    // Twins are entries that share their bytes, and only versions can be twins. So a present value
    // that is a twin must become an old version when it is displaced, even if it has no version
    // id.
    boolean isNullTwin =
        row.filter(record -> !record.metadata().hasId() && record.metadata().origin().twin() != 0)
            .isPresent();
    this.versioning =
        isLocked || isNullTwin
            ? Versioning.ENABLED
            : hasVersions && setting == Versioning.OFF ? Versioning.SUSPENDED : setting;
  }

  /**
   * The history of a key in a slot that can be written. If the key has versions, a present value
   * that has expired is deleted first.
   */
  public static History of(StoreTransaction transaction, int slot, Key key, long nowMillis) {
    StoreView view = transaction.view();
    ExpiryTime time = view.expiryTime(nowMillis);
    Optional<StoredRecord> row =
        view.record(slot, view.requireWritable(slot).generation(), key.hash());
    History history = transaction.newHistory(slot, key, row, time, transaction.context());
    if (row.isPresent() && history.present().isEmpty() && history.hasVersions()) {
      transaction
          .newHistory(slot, key, row, time, WriteContext.NONE)
          .delete(transaction.nextVersion(time.millis()));
      history.row = Optional.empty();
      transaction.removals().ignoreRemovalsSoFar();
    }
    return history;
  }

  ExpiryTime time() {
    return time;
  }

  /** The value that readers find. */
  public Optional<StoredRecord> present() {
    return row.filter(record -> !time.hasExpired(record));
  }

  /** Whether the key has a present value, even one that has expired. */
  boolean hasRow() {
    return row.isPresent();
  }

  /** Whether a deletion leaves a marker. */
  boolean hasVersions() {
    return versioning != Versioning.OFF;
  }

  boolean hasEntryIn(Layer former) {
    return view.hasEntryIn(former, slot, generation, key);
  }

  /** The entries of the history as they are now. */
  KeyHistory entries() {
    return KeyHistory.of(view, transaction::firstRowFrom, slot, generation, key);
  }

  /**
   * Refuses a put of a safe_write token that sets a time to live on an existing or restorable key.
   * Otherwise the token could store the same bytes with a time to live, and nobody would notice the
   * coming loss until the value that undo could restore is gone, too.
   */
  protected void requireSafePut(boolean willExpire) {
    if (willExpire && (present().isPresent() || entries().newestRestorable(time).isPresent())) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "The right safe_write sets no time to live on a key that exists, or that undo can bring back. Use a new key. Nothing was changed.");
    }
  }

  /**
   * Makes a value the present one, as a new version. The value must carry the version number of
   * this change.
   */
  public StoredRecord store(StoredRecord value, boolean isRestored) {
    return store(value, isRestored, Timeline.UNINTERRUPTED);
  }

  private StoredRecord store(StoredRecord value, boolean isRestored, Timeline timeline) {
    long version = value.metadata().version();
    verify(value.metadata().key().equals(key), "a history must have only values of its key");
    StoredRecord stored =
        transaction.withDatesOfCommand(
            newLocks()
                .lockNewValue(isRestored ? value.with(ObjectLock.NONE) : value)
                .withOrigin(newOrigin(version, isRestored).withTimeline(timeline)));
    displaceNullVersion(version);
    create(stored);
    if (isRestored) {
      stored.blob().ifPresent(transaction::forgetDeadBlob);
    }
    return stored;
  }

  /** Moves a value that is kept or held into the place of the present one. */
  StoredRecord restoreFromUndo(HistoryEntry former, long version) {
    remove(former);
    return store(former.record().withVersion(version), true, resumedTimeline(former, version));
  }

  private Timeline resumedTimeline(HistoryEntry former, long version) {
    return timelines.resumed(former, transaction.dateOf(version));
  }

  /** Restores an old version by adding a new present value that shares its bytes (a twin). */
  protected StoredRecord restoreVersion(HistoryEntry old, long version) {
    if (row.isEmpty()) {
      HistoryEntry marker = entries().newest(Set.of(Layer.VERSIONS)).orElseThrow();
      replace(
          marker, marker.record().withOrigin(marker.metadata().origin().with(Trait.UNDONE, true)));
    }
    StoredRecord copy =
        newLocks()
            .lockRestoredVersion(old.record())
            .withVersion(version)
            .withOrigin(new Origin(version, Set.of(Trait.HAS_ID), context.author(), ""));
    HistoryEntry holder = entries().entryWithBytesOf(old);
    StoredRecord restored =
        twins().moveBytes(holder, twins().joinRing(old, transaction.withDatesOfCommand(copy)));
    create(restored);
    restored.blob().ifPresent(transaction::forgetDeadBlob);
    return restored;
  }

  Twins twins() {
    return new Twins(this);
  }

  NewLocks newLocks() {
    return transaction.newLocks(view.lockRule(key), transaction.locks().times(), time.millis());
  }

  /** Replaces the record of an entry, in a way that readers do not notice. */
  void replace(HistoryEntry entry, StoredRecord changed) {
    transaction.write(
        slot,
        entry.layer().generationNumber(generation),
        entry.address(),
        Optional.of(entry.record()),
        changed);
    changed.blob().ifPresent(transaction::forgetDeadBlob);
    transaction.logChange(slot, state, entry.address());
    if (entry.layer() == Layer.VALUES) {
      row = Optional.of(changed);
    }
  }

  /**
   * Replaces the record of the present value. It keeps its id, and gets a new version, so that its
   * ETag changes and the feed reports it.
   */
  void revisePresent(HistoryEntry present, StoredRecord changed) {
    Origin origin = changed.metadata().origin().withIdAndEndedBy(present.id(), "");
    replace(
        present,
        transaction.withDatesOfCommand(
            changed.withOrigin(origin).withVersion(transaction.nextVersion(time.millis()))));
    transaction.reportChange(slot, state, key.hash(), key);
    transaction.events().created(slot, row.orElseThrow().metadata(), time.millis());
  }

  /** Gives a version other fields. Its bytes and its id stay. */
  void rewrite(HistoryEntry entry, StoredRecord changed) {
    transaction.writeKeepingValue(
        slot, entry.layer().generationNumber(generation), entry.address(), entry.record(), changed);
    if (entry.layer() == Layer.VALUES) {
      row = Optional.of(changed);
      transaction.reportChange(slot, state, key.hash(), key, ChangeMark.TOUCHED, time.millis());
    } else {
      transaction.logChange(slot, state, entry.address());
    }
  }

  /** The origin of a value that this change makes the present one. */
  protected Origin newOrigin(long version, boolean isRestored) {
    return new Origin(hasVersions() ? version : 0, Set.of(), context.author(), "")
        .with(Trait.HAS_ID, versioning == Versioning.ENABLED)
        .with(Trait.RESTORED, isRestored);
  }

  /**
   * Makes a record the present value with {@link #replacePresent}, and records the webhook event
   * for its creation.
   */
  private void create(StoredRecord record) {
    replacePresent(record);
    transaction.events().created(slot, record.metadata(), time.millis());
  }

  private void reportRemoval(EventType type, Optional<VersionId> id) {
    transaction.events().removed(slot, key, type, id, context.author(), time.millis());
  }

  /** Makes a record the key's present value, and retires the value that it replaces. */
  private void replacePresent(StoredRecord record) {
    Optional<StoredRecord> replaced = present();
    transaction.write(slot, generation, key.hash(), row, record);
    row = Optional.of(record);
    replaced.ifPresent(value -> retire(value, record.metadata().version()));
    transaction.reportChange(slot, state, key.hash(), key);
  }

  /** Deletes the key, and returns the new delete marker if the key has versions. */
  @CanIgnoreReturnValue
  public Optional<StoredRecord> delete(long version) {
    return delete(version, 0);
  }

  /** Deletes the key as a part of the deletion with this id; see {@link Origin#deletion}. */
  Optional<StoredRecord> delete(long version, long deletion) {
    displaceNullVersion(version);
    Optional<StoredRecord> deleted = hasVersions() ? row : present();
    boolean hadRow = hasRow();
    removePresent();
    deleted.ifPresent(value ->
        retire(value.withOrigin(value.metadata().origin().withDeletion(deletion)), version));
    if (!hasVersions()) {
      if (hadRow) {
        reportRemoval(EventType.DELETE, Optional.empty());
      }
      return Optional.empty();
    }
    StoredRecord marker = addDeleteMarker(version);
    reportRemoval(EventType.DELETE_MARKER_CREATED, Optional.of(marker.metadata().versionId()));
    return Optional.of(marker);
  }

  /**
   * Removes the key's present record, if there is one, without keeping it as an old version or for
   * undo.
   */
  void dropPresent() {
    row.ifPresent(record -> {
      twins().removeFromRing(new HistoryEntry(Layer.VALUES, record), same -> removePresent());
      reportRemoval(
          EventType.DELETE,
          Optional.of(record.metadata().versionId()).filter(any -> hasVersions()));
    });
  }

  private void removePresent() {
    if (row.isPresent()) {
      ChangeMark mark = present().isPresent() ? ChangeMark.DELETED : ChangeMark.EXPIRED;
      transaction.remove(slot, generation, key.hash(), row.get());
      row = Optional.empty();
      transaction.reportChange(slot, state, key.hash(), key, mark, time.millis());
    }
  }

  /** Adds a delete marker as the newest version. */
  StoredRecord addDeleteMarker(long version) {
    Origin origin = new Origin(version, Set.of(), context.author(), "");
    StoredRecord marker =
        StoredRecord.deleteMarker(
            key,
            version,
            origin.with(Trait.HAS_ID, versioning == Versioning.ENABLED || hasNullVersion()),
            Instant.ofEpochMilli(transaction.dateOf(version)));
    add(Layer.VERSIONS, marker);
    return marker;
  }

  private boolean hasNullVersion() {
    return view.record(Layer.VERSIONS, slot, generation, key.hash().withId(0)).isPresent();
  }

  /**
   * While versioning is suspended, each change replaces the version with the id {@code null}, even
   * if that is an old version.
   */
  private void displaceNullVersion(long version) {
    if (versioning == Versioning.SUSPENDED) {
      view.record(Layer.VERSIONS, slot, generation, key.hash().withId(0))
          .ifPresent(old -> {
            remove(new HistoryEntry(Layer.VERSIONS, old));
            if (!old.metadata().isMarker() && old.metadata().origin().twin() == 0) {
              retire(timelines.withClosedSpans(new HistoryEntry(Layer.VERSIONS, old)), version);
            }
          });
    }
  }

  /**
   * Puts a displaced value into the layer that decides for how long it stays.
   *
   * @param version the version of the change, which shows when the value ended
   */
  private void retire(StoredRecord value, long version) {
    if (value.metadata().hasId() || versioning == Versioning.ENABLED) {
      addOldVersion(value, version);
    } else if (context.keeps()) {
      keep(value, version);
    }
  }

  private void addOldVersion(StoredRecord value, long version) {
    StoredRecord dated =
        time.hasExpired(value)
            ? timelines.withClosedSpans(new HistoryEntry(Layer.VALUES, value))
            : value;
    add(
        Layer.VERSIONS,
        withEndAt(newLocks().lockRetiredValue(dated), version).withExpiry(Optional.empty()));
  }

  /** Keeps a displaced value for undo, or holds it. */
  protected void keep(StoredRecord value, long version) {
    add(context.keptIn().orElseThrow(), withEndAt(value, version));
  }

  private StoredRecord withEndAt(StoredRecord value, long version) {
    Origin origin =
        value.metadata().origin().withIdAndEndedBy(value.metadata().historyId(), context.author());
    return transaction.withDatesOfCommand(
        value.withOrigin(origin.with(Trait.HELD, context.holds())).withVersion(version));
  }

  /** Adds a former value. In {@link Layer#KEPT} it replaces the one that is there. */
  protected void add(Layer layer, StoredRecord record) {
    KeyHash address = layer.addressOf(record.metadata());
    Optional<StoredRecord> displaced = view.record(layer, slot, generation, address);
    verify(
        layer == Layer.KEPT || displaced.isEmpty(),
        "an entry of a history must not be overwritten");
    transaction.write(
        slot,
        layer.generationNumber(generation),
        address,
        displaced,
        displaced.isPresent()
            ? timelines.withLostSpanOf(new HistoryEntry(layer, displaced.get()), record)
            : record);
    record.blob().ifPresent(transaction::forgetDeadBlob);
    transaction.logChange(slot, state, address);
  }

  /**
   * Removes a former value. The caller must keep the newest version consistent; see {@link
   * #isConsistent}.
   */
  void remove(HistoryEntry former) {
    twins().removeFromRing(former, this::removeRow);
  }

  /**
   * Removes a former value with {@link #remove}, and records a webhook event if the entry is a
   * version. A kept or held value had its event when it was deleted or replaced.
   */
  void destroy(HistoryEntry former) {
    remove(former);
    if (former.layer() == Layer.VERSIONS) {
      reportRemoval(EventType.DELETE, Optional.of(former.metadata().versionId()));
    }
  }

  private void removeRow(HistoryEntry former) {
    transaction.remove(
        slot, former.layer().generationNumber(generation), former.address(), former.record());
    transaction.logChange(slot, state, former.address());
  }

  /**
   * Removes any entry for good. If that makes an old value the newest version, it is present again.
   */
  void removeVersion(HistoryEntry entry) {
    boolean wasNewest = entry.layer() == Layer.VALUES || (row.isEmpty() && isNewestVersion(entry));
    if (entry.layer() == Layer.VALUES) {
      transaction.nextVersion(time.millis());
      dropPresent();
    } else {
      destroy(entry);
    }
    if (wasNewest) {
      nextVersionBelow(entry).filter(next -> !next.isMarker()).ifPresent(this::promote);
    }
  }

  /** Whether removing an entry would change the value that readers find. */
  boolean affectsPresentValue(HistoryEntry entry) {
    return entry.layer() == Layer.VALUES
        || (row.isEmpty()
            && isNewestVersion(entry)
            && nextVersionBelow(entry).filter(next -> !next.isMarker()).isPresent());
  }

  private boolean isNewestVersion(HistoryEntry entry) {
    return entry.isMarker()
        && entries().newest(Set.of(Layer.VERSIONS)).orElseThrow().id() == entry.id();
  }

  private Optional<HistoryEntry> nextVersionBelow(HistoryEntry entry) {
    return entries().newestOlderThan(entry.id(), Set.of(Layer.VERSIONS));
  }

  /**
   * Makes an old version the present value again. It keeps its id, and gets a new version, so that
   * the feed reports it.
   */
  private void promote(HistoryEntry old) {
    if (old.spansWhenPresent().size() > Timeline.MAX_SPANS
        && transaction.locks().protects(old.layer(), old.metadata())) {
      throw new Refusal(
          ErrorCode.FORBIDDEN,
          "The locked version below this one has come back too often to record when it was present. Nothing was changed; kittenfs undo restores it.");
    }
    StoredRecord value =
        old.isLink()
            ? twins().moveBytes(entries().entryWithBytesOf(old), old.record())
            : old.record();
    removeRow(old);
    long version = transaction.nextVersion(time.millis());
    Origin was = value.metadata().origin();
    replacePresent(
        transaction.withDatesOfCommand(
            value
                .withOrigin(
                    was.withIdAndEndedBy(was.born(), "")
                        .withDeletion(0)
                        .with(Trait.HELD, false)
                        .withTimeline(resumedTimeline(old, version).expiringFrom(0)))
                .withVersion(version)));
    value.blob().ifPresent(transaction::forgetDeadBlob);
  }

  /** Turns the present value into an old version. The caller must add a newer one. */
  void makePresentValueOld() {
    StoredRecord value = row.orElseThrow();
    removePresent();
    addOldVersion(value, transaction.nextVersion(time.millis()));
  }

  /**
   * Makes a version from a backup the newest one of a key without a present value. The version
   * keeps its id.
   */
  void insertNewest(StoredRecord saved) {
    dropPresent();
    if (saved.metadata().isMarker()) {
      add(Layer.VERSIONS, saved.withVersion(saved.metadata().historyId()));
    } else {
      long version = transaction.nextVersion(time.millis());
      create(
          transaction.withDatesOfCommand(
              saved
                  .with(resumedTimeline(new HistoryEntry(Layer.VERSIONS, saved), version))
                  .withVersion(version)));
    }
  }

  /** For assertions: whether the newest version is the present value, or else a delete marker. */
  boolean isConsistent() {
    if (!hasEntryIn(Layer.VERSIONS)) {
      return true;
    }
    HistoryEntry newest = entries().newest(Set.of(Layer.VERSIONS)).orElseThrow();
    return row.map(StoredRecord::metadata)
        .map(value -> value.historyId() > newest.id() && (value.hasId() || !hasNullVersion()))
        .orElse(newest.isMarker());
  }
}
