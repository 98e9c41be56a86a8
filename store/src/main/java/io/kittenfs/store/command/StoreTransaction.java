package io.kittenfs.store.command;

import static com.google.common.base.Verify.verify;

import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Longs;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.log.Transaction;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.bucket.WriteRules;
import io.kittenfs.model.event.EventFilter;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.store.record.BucketRows;
import io.kittenfs.store.record.ChangeMark;
import io.kittenfs.store.record.Checkpoint;
import io.kittenfs.store.record.CountProgress;
import io.kittenfs.store.record.Counters;
import io.kittenfs.store.record.EventRows;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.Formats;
import io.kittenfs.store.record.GenerationState;
import io.kittenfs.store.record.IndexState;
import io.kittenfs.store.record.JumpState;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.LastVersion;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.NameEntry;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoreTotals;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.BlobId;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;

/**
 * Typed access to the rows of a store for one command. Changes are added to the command's pending
 * writes, and reads already see them.
 *
 * <p>A log must have the effect that it had when it was written. So the package {@code
 * store.legacy} overrides the protected methods of this class and of the objects that it creates.
 */
public class StoreTransaction {
  /** Begins the transaction of a command. */
  @FunctionalInterface
  public interface Factory {
    StoreTransaction begin(StoreCommand<?> command, Transaction txn, ChangeListener listener);
  }

  private final Transaction txn;
  private final StoreView view;
  private final ChangeListener listener;
  private final UsageChanges usage;

  private final LockGuard locks;
  private final GapRecorder gaps;
  private final RemovalGuard removals;
  private final EventRecorder events;
  private final ValueRows valueRows;
  private final WriteContext context;

  public StoreTransaction(Transaction txn, ChangeListener listener, WriteContext context) {
    this(txn, listener, context, new UsageChanges(txn));
  }

  protected StoreTransaction(
      Transaction txn, ChangeListener listener, WriteContext context, UsageChanges usage) {
    this.txn = txn;
    this.view = new StoreView(txn::get);
    this.listener = listener;
    this.context = context;
    this.usage = usage;
    this.locks = new LockGuard(view, context.lockTimes().orElse(LockTimes.UNKNOWN));
    this.gaps = new GapRecorder(txn);
    this.removals = new RemovalGuard(view);
    this.events = new EventRecorder(view);
    this.valueRows = new ValueRows(txn, view);
  }

  /** The history of a key whose present record, if any, is {@code row}. */
  public History newHistory(
      int slot, Key key, Optional<StoredRecord> row, ExpiryTime time, WriteContext writeContext) {
    return new History(this, slot, key, row, time, writeContext);
  }

  protected VersionInsertion newInsertion(PutCommand put, GivenVersion version) {
    return new VersionInsertion(this, put, version);
  }

  protected NewLocks newLocks(LockRule rule, LockTimes times, long nowMillis) {
    return new NewLocks(rule, times, nowMillis);
  }

  protected Timelines timelines() {
    return new Timelines();
  }

  /**
   * Whether the destination of a move must learn of each removal from a layer. Its digest covers
   * the history, and it would send an old event after newer ones.
   */
  protected boolean mustMoveExactly(Layer layer) {
    return layer == Layer.EVENTS || Layer.WITH_FORMER_VALUES.contains(layer);
  }

  WriteContext context() {
    return context;
  }

  public StoreView view() {
    return view;
  }

  /** The format of the store and its number of slots; null for a new store. */
  byte[] format() {
    return txn.get(RowKeys.format());
  }

  /** The digests of the store as this command sees it. */
  Checkpoint checkpoint(long number) {
    return Checkpoint.of(number, txn.residentRows(), txn.index());
  }

  void putFormat(byte[] format) {
    txn.put(RowKeys.format(), format);
  }

  public ListIndexes indexes() {
    return new ListIndexes(txn, view);
  }

  public void putIndexes(IndexState state) {
    txn.put(RowKeys.indexState(), state.encode());
  }

  public UsageChanges usage() {
    return usage;
  }

  LockGuard locks() {
    return locks;
  }

  GapRecorder gaps() {
    return gaps;
  }

  public RemovalGuard removals() {
    return removals;
  }

  EventRecorder events() {
    return events;
  }

  ValueRows valueRows() {
    return valueRows;
  }

  public void putCountProgress(CountProgress progress) {
    txn.put(RowKeys.countProgress(), progress.next());
  }

  public void putOverheadCounted() {
    txn.put(RowKeys.overheadCountedMarker(), new byte[0]);
  }

  void putRules(WriteRules rules) {
    WriteRules before = BucketRows.rules(txn.residentRows());
    MapDifference<String, List<EventFilter>> filters =
        Maps.difference(before.events(), rules.events());
    filters
        .entriesOnlyOnLeft()
        .keySet()
        .forEach(bucket -> txn.delete(RowKeys.eventFilters(bucket)));
    Sets.difference(rules.events().keySet(), filters.entriesInCommon().keySet())
        .forEach(bucket ->
            txn.put(RowKeys.eventFilters(bucket), EventRows.encode(rules.events().get(bucket))));
    Sets.difference(before.buckets(), rules.buckets())
        .forEach(bucket -> txn.delete(RowKeys.bucketRules(bucket)));
    for (String bucket : rules.buckets()) {
      byte[] row = BucketRows.encode(rules, bucket);
      if (!Arrays.equals(row, txn.get(RowKeys.bucketRules(bucket)))) {
        boolean hadVersions = view.isInVersionedBucket(bucket + "/");
        txn.put(RowKeys.bucketRules(bucket), row);
        if (!hadVersions && rules.versioning().containsKey(bucket)) {
          gaps.beginVersions(bucket);
        }
      }
    }
    txn.put(RowKeys.rulesVersion(), Longs.toByteArray(rules.version()));
  }

  /**
   * Visits the rows with a prefix in key order, starting at {@code from}, until the visitor returns
   * false; see {@link Transaction#scan}.
   */
  void scan(byte[] prefix, byte[] from, BiPredicate<byte[], byte[]> rowVisitor) {
    txn.scan(prefix, from, rowVisitor);
  }

  /**
   * Returns the first row with a prefix at or after {@code from}; null if there is none. Implements
   * {@link KeyHistory.RowSeeker#first}.
   */
  byte[] firstRowFrom(byte[] prefix, byte[] from) {
    AtomicReference<byte[]> found = new AtomicReference<>();
    txn.scan(prefix, from, (key, row) -> !found.compareAndSet(null, row));
    return found.get();
  }

  /** Whether the store has no record at all. */
  public boolean isEmpty() {
    return StoreTotals.of(txn.residentRows()).all().keys() == 0;
  }

  /** Marks the store as dissolved, permanently. */
  void dissolve() {
    txn.put(RowKeys.dissolvedMarker(), new byte[0]);
  }

  void putRegistry(long version, byte[] content) {
    txn.put(RowKeys.registry(), Bytes.concat(Longs.toByteArray(version), content));
  }

  void putSlot(int slot, SlotState state) {
    verify(
        state.nextGeneration() >= view.slot(slot).nextGeneration(),
        "the number of a generation must not be used again");
    txn.put(RowKeys.slot(slot), state.encode());
  }

  void putGeneration(int slot, int generation, GenerationState state) {
    // Only an assertion, because a store with damaged counters must still allow deletions.
    assert state.counters().isPossible() : state;
    txn.put(RowKeys.generation(slot, generation), state.encode());
  }

  void removeGeneration(int slot, int generation) {
    txn.delete(RowKeys.generation(slot, generation));
  }

  /** The next version, which is higher than all earlier ones, even if the clock was set back. */
  public long nextVersion(long nowMillis) {
    LastVersion next = view.lastVersion().next(nowMillis);
    verify(next.version() > view.lastVersion().version(), "versions must rise");
    put(next);
    return next.version();
  }

  /** Makes all later versions higher than this one. */
  void raiseVersion(long version) {
    if (version > view.lastVersion().version()) {
      put(view.lastVersion().raisedTo(version));
    }
  }

  void put(LastVersion last) {
    txn.put(RowKeys.version(), last.encode());
  }

  void put(JumpState state) {
    txn.put(RowKeys.jumpState(), state.encode());
  }

  /** The time of a version that this command has allocated, in milliseconds since 1970. */
  long dateOf(long version) {
    return view.lastVersion().dateMillisOf(version);
  }

  /**
   * Returns the record with the time of this command as its write time, and also as its storage
   * time if the entry is new. The record's version must have been allocated by this command.
   */
  StoredRecord withDatesOfCommand(StoredRecord record) {
    Metadata of = record.metadata();
    long now = dateOf(of.version());
    return record.withDates(of.historyId() == of.version() ? now : of.stored().toEpochMilli(), now);
  }

  /** Starts an empty generation; returns the state of the slot with it, which the caller stores. */
  SlotState withNewGeneration(int slot, SlotState state, GenerationState.Status status) {
    int fresh = state.nextGeneration();
    putGeneration(slot, fresh, new GenerationState(status, Counters.ZERO));
    return state.withNewGeneration().withGeneration(fresh).withHorizon(0);
  }

  /** Marks a generation that was filled as visible. */
  void markVisible(int slot, int generation) {
    putGeneration(
        slot, generation, view.generation(slot, generation).with(GenerationState.Status.VISIBLE));
  }

  /**
   * If the slot is being moved, logs that a key has changed, so that the change is sent to the
   * destination of the move.
   */
  public void logChange(int slot, SlotState state, KeyHash hash) {
    if (state.role() == SlotRole.MOVING) {
      txn.put(RowKeys.change(slot, state.move(), txn.index(), hash), new byte[0]);
    }
  }

  /**
   * Reports the change of a key to the feed, under the store's last version, and logs it for the
   * destination if the slot is being moved.
   */
  void reportChange(int slot, SlotState state, KeyHash hash, Key key) {
    logChange(slot, state, hash);
    listener.changed(txn.index(), view.lastVersion().version(), slot, Optional.of(key));
  }

  /**
   * Reports a change that leaves no record with a new version, such as a deletion or new tags. If
   * the feed tracks the slot (the slot has a horizon), also stores a change mark, so that the feed
   * can find the change later.
   */
  void reportChange(
      int slot, SlotState state, KeyHash hash, Key key, ChangeMark mark, long nowMillis) {
    if (state.horizon() > 0) {
      put(
          Layer.MARKS,
          slot,
          state.generation(),
          hash,
          withDatesOfCommand(mark.record(key, nextVersion(nowMillis))));
    }
    reportChange(slot, state, hash, key);
  }

  /** Reports that this store has begun to own a slot. */
  void reportSlotArrival(int slot) {
    listener.changed(txn.index(), view.lastVersion().version(), slot, Optional.empty());
  }

  void putRecoveries(long count) {
    txn.put(RowKeys.recoveryCount(), Longs.toByteArray(count));
  }

  void removeRow(byte[] databaseKey) {
    txn.delete(databaseKey);
  }

  /** Writes a record, replacing the one that the generation has for its key. */
  void write(
      int slot, int generation, KeyHash hash, Optional<StoredRecord> before, StoredRecord after) {
    GenerationState state = view.generation(slot, generation);
    Counters counters = state.counters();
    if (before.isPresent()) {
      counters = counters.minus(before.get());
      releaseTimeIndexAndBlob(slot, generation, hash, before.get());
    } else {
      addName(after.metadata().key(), slot, generation);
    }
    verify(
        after.blob().map(id -> txn.get(RowKeys.liveBlob(id))).isEmpty(),
        "a blob must have only one record");
    verify(
        Layer.of(generation) != Layer.VALUES || hash.equals(after.metadata().key().hash()),
        "a value must be stored under the hash of its key");
    markBlobLive(after);
    locks.changed(slot, generation, before, Optional.of(after));
    gaps.changed(slot, generation, before, Optional.of(after));
    removals.changed(slot, generation, before, Optional.of(after));
    addToTimeIndex(slot, generation, hash, after);
    setRecordRow(RowKeys.record(slot, generation, hash), before, Optional.of(after));
    putGeneration(slot, generation, state.with(counters.plus(after)));
    indexes().changed(slot, generation, before, Optional.of(after));
    usage.changed(slot, generation, hash, before, Optional.of(after));
  }

  /** Replaces a record of the generation with one that has the same value. */
  public void writeKeepingValue(
      int slot, int generation, KeyHash hash, StoredRecord before, StoredRecord after) {
    verify(before.blob().equals(after.blob()), "a rewritten record must keep its blob");
    GenerationState state = view.generation(slot, generation);
    if (ObjectLock.of(before.metadata()).isNone() != ObjectLock.of(after.metadata()).isNone()) {
      markBlobLive(after);
    }
    locks.changed(slot, generation, Optional.of(before), Optional.of(after));
    gaps.changed(slot, generation, Optional.of(before), Optional.of(after));
    removeFromTimeIndex(slot, generation, hash, before);
    addToTimeIndex(slot, generation, hash, after);
    setRecordRow(RowKeys.record(slot, generation, hash), Optional.of(before), Optional.of(after));
    putGeneration(slot, generation, state.with(state.counters().minus(before).plus(after)));
    indexes().changed(slot, generation, Optional.of(before), Optional.of(after));
    usage.rewritten(slot, generation, hash, before, after);
  }

  /** Removes a record that the generation holds. */
  void remove(int slot, int generation, KeyHash hash, StoredRecord record) {
    GenerationState state = view.generation(slot, generation);
    locks.changed(slot, generation, Optional.of(record), Optional.empty());
    gaps.changed(slot, generation, Optional.of(record), Optional.empty());
    removals.changed(slot, generation, Optional.of(record), Optional.empty());
    setRecordRow(RowKeys.record(slot, generation, hash), Optional.of(record), Optional.empty());
    removeName(record.metadata().key(), generation);
    releaseTimeIndexAndBlob(slot, generation, hash, record);
    putGeneration(slot, generation, state.with(state.counters().minus(record)));
    indexes().changed(slot, generation, Optional.of(record), Optional.empty());
    usage.changed(slot, generation, hash, Optional.of(record), Optional.empty());
  }

  private void setRecordRow(
      byte[] key, Optional<StoredRecord> before, Optional<StoredRecord> after) {
    after.ifPresentOrElse(record -> txn.put(key, record.encode()), () -> txn.delete(key));
    valueRows.changed(key, before, after);
  }

  /** Writes a record to a layer of a generation. */
  void put(Layer layer, int slot, int generation, KeyHash hash, StoredRecord record) {
    write(
        slot,
        layer.generationNumber(generation),
        hash,
        view.record(layer, slot, generation, hash),
        record);
  }

  /** Removes the record of a key from a layer of a generation. Returns it, if there is one. */
  @CanIgnoreReturnValue
  public Optional<StoredRecord> remove(Layer layer, int slot, int generation, KeyHash hash) {
    Optional<StoredRecord> found = view.record(layer, slot, generation, hash);
    found.ifPresent(record -> remove(slot, layer.generationNumber(generation), hash, record));
    return found;
  }

  /** Drops the visible generation of an owned slot, which removes all its versions. */
  void dropOwnedGeneration(int slot, int generation) {
    gaps.recordUnknownLoss();
    removals.noteSlotDropped();
    // Show every version to the lock guard. Skip this in a store that never had write rules,
    // because it cannot have locks.
    for (Layer layer : view.rulesVersion() == 0 ? Set.<Layer>of() : KeyHistory.VERSION_LAYERS) {
      byte[] rows = RowKeys.records(slot, layer.generationNumber(generation));
      txn.scan(
          rows,
          rows,
          (key, row) -> {
            locks.changed(
                slot,
                layer.generationNumber(generation),
                Optional.of(Formats.decode(row, StoredRecord::decode)),
                Optional.empty());
            return true;
          });
    }
    dropGeneration(slot, generation);
  }

  /**
   * Marks a generation as no longer needed, with all its layers; a sweep removes its records later.
   */
  void dropGeneration(int slot, int generation) {
    for (Layer layer : Layer.values()) {
      int number = layer.generationNumber(generation);
      GenerationState state = view.generation(slot, number);
      if (layer == Layer.VALUES || state.counters().keys() > 0) {
        putGeneration(slot, number, state.with(GenerationState.Status.DROPPED));
      }
    }
  }

  /**
   * Marks the blob of a record as live. The blob's row has one byte if the record has a lock, and
   * is otherwise empty.
   */
  private void markBlobLive(StoredRecord record) {
    record
        .blob()
        .ifPresent(id ->
            txn.put(
                RowKeys.liveBlob(id), new byte[ObjectLock.of(record.metadata()).isNone() ? 0 : 1]));
  }

  void forgetDeadBlob(BlobId id) {
    txn.delete(RowKeys.deadBlob(id));
  }

  /** Removes a record from the index by time, and marks its blob as dropped. */
  private void releaseTimeIndexAndBlob(
      int slot, int generation, KeyHash hash, StoredRecord record) {
    removeFromTimeIndex(slot, generation, hash, record);
    record
        .blob()
        .ifPresent(id -> {
          txn.delete(RowKeys.liveBlob(id));
          txn.put(RowKeys.deadBlob(id), Longs.toByteArray(txn.index()));
        });
  }

  private void addToTimeIndex(int slot, int generation, KeyHash hash, StoredRecord record) {
    indexedTime(generation, record)
        .ifPresent(
            when -> txn.put(RowKeys.timeIndexKey(slot, generation, when, hash), new byte[0]));
  }

  private void removeFromTimeIndex(int slot, int generation, KeyHash hash, StoredRecord record) {
    indexedTime(generation, record)
        .ifPresent(when -> txn.delete(RowKeys.timeIndexKey(slot, generation, when, hash)));
  }

  /** The time under which the record is listed in an index by time; empty if it is in none. */
  private static Optional<Instant> indexedTime(int generation, StoredRecord record) {
    return switch (Layer.of(generation)) {
      case VALUES -> record.metadata().expires();
      case VERSIONS, EVENTS -> Optional.empty();
      default -> Optional.of(record.metadata().written());
    };
  }

  /** The row of a key in the index of the generation's layer; empty if the layer has none. */
  private static Optional<byte[]> nameRow(Key key, int generation) {
    return switch (Layer.of(generation)) {
      case VALUES -> Optional.of(RowKeys.nameIndexKey(key.utf8()));
      case KEPT, HELD, VERSIONS -> Optional.of(RowKeys.formerName(key.utf8()));
      case MARKS -> Optional.of(RowKeys.markName(key.utf8()));
      case EVENTS -> Optional.of(RowKeys.eventName(key.utf8()));
      case ANSWERS -> Optional.empty();
    };
  }

  private void addName(Key key, int slot, int generation) {
    nameRow(key, generation)
        .ifPresent(name -> {
          NameEntry entry = view.nameIndexEntry(name).orElseGet(() -> NameEntry.empty(slot));
          txn.put(name, entry.withRecordAddedIn(generation).encode());
        });
  }

  private void removeName(Key key, int generation) {
    nameRow(key, generation).ifPresent(name -> removeName(name, generation));
  }

  private void removeName(byte[] name, int generation) {
    NameEntry left =
        Formats.decode(
            txn.get(name), row -> NameEntry.decode(row).withRecordRemovedFrom(generation));
    if (left.generations().length == 0) {
      txn.delete(name);
    } else {
      txn.put(name, left.encode());
    }
  }
}
