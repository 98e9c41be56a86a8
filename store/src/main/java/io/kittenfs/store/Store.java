package io.kittenfs.store;

import com.google.common.hash.HashCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.NotOwnerException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.error.SlotFrozenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.log.LogFactory;
import io.kittenfs.log.LogStatus;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.cluster.SpaceUse;
import io.kittenfs.model.history.Housekeeping;
import io.kittenfs.model.history.Removal;
import io.kittenfs.store.blob.BlobPeers;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.command.CheckpointCommand;
import io.kittenfs.store.command.ImportCommand;
import io.kittenfs.store.database.PinnedCursor;
import io.kittenfs.store.feed.QueuedEvents;
import io.kittenfs.store.feed.StoreFeed;
import io.kittenfs.store.record.Checkpoint;
import io.kittenfs.store.record.Counters;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.PutOutcome;
import io.kittenfs.store.record.StoreTotals;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.transfer.Slots;
import io.kittenfs.store.transfer.SnapshotInstall;
import io.kittenfs.store.transfer.StoreExport;
import io.kittenfs.store.transfer.StoreImport;
import io.kittenfs.store.transfer.StoreSnapshot;
import io.kittenfs.store.value.StagedValue;
import io.kittenfs.wire.ListingPage;
import io.kittenfs.wire.ValuePart;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A durable map from keys to values of any size. Thread-safe. Every method throws {@link
 * KittenException}: UNAVAILABLE once the store is closed (nothing was stored), DISK_FULL while the
 * disk is nearly full, OUTCOME_UNKNOWN when a write may or may not have been stored. Methods that
 * read or change keys throw NotLeaderException on a copy that does not lead, and may wait for a
 * majority of the copies.
 */
public final class Store implements Closeable {
  private static final long PAGE_BYTES = 1 << 20;

  final StoreParts parts;

  private Store(StoreParts parts) {
    this.parts = parts;
  }

  /**
   * Opens the store in this directory, creating it when missing. When its log leads, it resumes the
   * work that a crash interrupted; while the log follows, this changes nothing.
   *
   * @param random chooses the names of blobs; thread-safe
   * @param peers the other copies of the store, to which it sends requests while it is open
   * @throws IOException when the directory cannot be used
   */
  public static Store open(
      Path directory,
      Engine engine,
      StoreOptions options,
      LogFactory logs,
      SpaceGuard space,
      StoreClock clock,
      RandomGenerator random,
      BlobPeers peers)
      throws IOException {
    return new Store(
        StoreParts.open(directory, engine, options, logs, space, clock, random, peers));
  }

  /** Starts a value, to be finished and passed to {@link #put}. */
  public ValueWriter newValue() {
    return parts.values.newValue();
  }

  /**
   * As {@link #get}, without blocking. Also empty for a value that is large or probably not in
   * memory, or if another node must be asked. The result need not be closed.
   */
  public Optional<OpenValue> tryGet(Key key) {
    return parts.reader.tryGet(key.hash());
  }

  /**
   * As {@link #put}, without blocking. Call this only if {@link #canTryPut} allows it, and not for
   * a request that holds the replaced value. Continuations of the result run on the thread of the
   * log, and must not block.
   */
  public CompletableFuture<PutOutcome> tryPut(Key key, PutRequest request) {
    return parts.writer.begin(key, request);
  }

  /** Whether a value of this many bytes can be stored now without blocking. */
  public boolean canTryPut(int bytes) {
    return bytes <= parts.values.inlineMax() && parts.submitter.isClockReady();
  }

  /** The files of large values, which other copies of this store fetch and send. */
  public SharedBlobs blobs() {
    return parts.blobs;
  }

  /** The registry of the masters, which one group of a cluster keeps. */
  public StoredRegistry registry() {
    return new StoredRegistry(parts.log, parts.view);
  }

  /** The feed of changes of this store's keys. */
  public StoreFeed feed() {
    return parts.feed;
  }

  /** The events that wait for webhooks. */
  public QueuedEvents events() {
    return parts.events;
  }

  /** The usage and the quotas of the buckets in this store. */
  public StoreBuckets buckets() {
    return parts.buckets;
  }

  /** The slots of this store, and the steps of their moves. */
  public Slots slots() {
    return parts.slots;
  }

  /**
   * Stores a value under a key, durably when this returns.
   *
   * @throws PreconditionFailedException when the condition does not hold; nothing changed
   * @throws NotOwnerException when the key's slot is not here; nothing changed
   * @throws SlotFrozenException when the key's slot currently refuses writes; nothing changed. Only
   *     after this refusal may the same value be put again; otherwise {@link #discard} it
   */
  public PutOutcome put(Key key, PutRequest request) {
    PutOutcome stored = parts.writer.put(key, request).run();
    parts.uploads.onKeyStored(key);
    return stored;
  }

  /**
   * Stages a value that shares the files of other values, to be passed to {@link #put}.
   *
   * @param checkSize may refuse the size of the whole
   * @return empty if the values must be copied: they are small, or their files cannot be linked
   * @throws KittenException UNAVAILABLE when one has changed or is gone
   */
  public Optional<StagedValue> join(List<ValuePart> values, LongConsumer checkSize)
      throws IOException {
    return new PartJoiner(parts.reader, parts.values, parts.uploads).join(values, checkSize);
  }

  /**
   * Reads many keys and prepares their writes, after asking the other copies once.
   *
   * @param firstKey the first of the keys
   * @param prepareWrites may run twice, so it must not submit the writes
   * @throws NotOwnerException when the slot of the first key is not here
   */
  public <T> T prepare(Key firstKey, Function<StoreBatch, T> prepareWrites) {
    StoreBatch batch = new StoreBatch(parts);
    return parts.reader.readIfSlotOwned(firstKey.hash(), () -> prepareWrites.apply(batch));
  }

  /**
   * Runs an action that submits prepared writes, so that they share their syncs. The action must
   * not wait.
   */
  public <T> T submitTogether(Supplier<T> submitting) {
    return parts.submitter.submitTogether(submitting);
  }

  /** Removes a staged value that will not be put. */
  public void discard(StagedValue value) {
    parts.values.discard(value);
  }

  /**
   * Opens the value of a key. The caller closes it.
   *
   * @throws NotOwnerException when the key's slot is not here
   */
  public Optional<OpenValue> get(Key key) {
    return parts.reader.get(key.hash());
  }

  /** As {@link #get}, for the newest value that the key holds for undo. */
  public Optional<OpenValue> getHeld(Key key) {
    return parts.reader.getHeld(key);
  }

  /**
   * As {@link #get}, for an entry in the history of a key. It may be a delete marker.
   *
   * @param id empty for the newest version
   * @param includesUndoValues whether it may also be a value that is kept or held
   */
  public Optional<OpenValue> getVersion(
      Key key, Optional<VersionId> id, boolean includesUndoValues) {
    return parts.reader.getVersion(
        key, id, includesUndoValues ? KeyHistory.ALL_LAYERS : KeyHistory.VERSION_LAYERS);
  }

  /** Whether the bucket of a key has versions, or has had them. */
  public boolean hasVersions(Key key) {
    return parts.view.versioning(key) != Versioning.OFF;
  }

  /** As {@link #get}, without opening the value. */
  public Optional<Metadata> metadata(Key key) {
    return metadata(key.hash());
  }

  /** Whether the bytes of a value are known to be damaged in this copy. */
  public boolean isDamaged(Metadata value) {
    return parts.damage.has(value);
  }

  /** As {@link #metadata(Key)}, for the key with this hash. */
  public Optional<Metadata> metadata(KeyHash hash) {
    return parts.reader.record(hash).map(StoredRecord::metadata);
  }

  /**
   * The metadata of a key in this copy, whether or not it leads; may be outdated. Does not wait for
   * other nodes, and changes nothing.
   */
  public Optional<Metadata> metadataInThisCopy(Key key) {
    return parts.reader.recordInThisCopy(key.hash()).map(StoredRecord::metadata);
  }

  /**
   * Opens the large value of a key in this copy, whether or not it leads, if it has this SHA-256.
   * Reading it returns no damaged byte. Does not wait for other nodes. The caller closes it.
   */
  public Optional<OpenValue> openFile(Key key, HashCode digest) {
    return parts.reader.openFile(key.hash(), digest);
  }

  /**
   * Opens a view for reading this copy alone, whether or not it leads. Does not wait for other
   * nodes, and changes nothing. If this is the only copy, these are ordinary reads.
   *
   * @param maxAge the maximum age of the data
   * @throws KittenException UNAVAILABLE when the data may be older, or its age is unknown; the
   *     leader is then being asked, so another attempt may soon succeed
   */
  public StaleView staleView(Duration maxAge) {
    boolean isOnly = !parts.peers.hasOthers();
    StaleView view =
        new StaleView(
            parts.reader,
            isOnly ? parts.reader::record : parts.reader::possiblyStaleRecord,
            parts.staleness.age(),
            maxAge);
    var _ = view.age();
    return view;
  }

  /**
   * The number of commands in this copy, which must lead. It includes every command that any copy
   * had acknowledged when this was called.
   *
   * @throws io.kittenfs.error.NotLeaderException when another copy leads
   */
  public long acknowledgedCommands() {
    parts.submitter.awaitReadable();
    return parts.log.commandIndex();
  }

  /**
   * Refuses early a put that would currently fail. A put that passes may still be refused.
   *
   * @throws PreconditionFailedException when the condition does not hold
   * @throws NotOwnerException when the key's slot is not here
   */
  public void checkPut(Key key, Precondition condition) {
    parts.writer.checkPut(key, condition);
  }

  /** Whether this copy has the result of an earlier request with this idempotency key. */
  public boolean hasResultFor(Key key, IdempotencyKey idempotencyKey) {
    return parts.writer.hasResultFor(key, idempotencyKey);
  }

  /**
   * Runs a change of one key.
   *
   * @return the metadata of the value or delete marker that was changed; empty when there is none
   *     and the condition allows that
   * @throws KittenException as {@link #remove}
   */
  public Optional<Metadata> change(KeyCall.Change call) {
    if (call instanceof KeyCall.Delete delete) {
      return remove(delete.key(), delete.change(), delete.removal());
    }
    if (call instanceof KeyCall.Undo undo) {
      return undo(undo.key(), undo.change(), undo.id());
    }
    return parts.writer.change(call);
  }

  /**
   * Deletes a key, or removes entries of its history.
   *
   * @return the delete marker that was added, or else a value that was removed; empty when there
   *     was none and the condition allows that
   * @throws PreconditionFailedException when the condition does not hold; nothing changed
   * @throws NotOwnerException when the key's slot is not here; nothing changed
   * @throws SlotFrozenException when the key's slot currently refuses writes; nothing changed
   */
  public Optional<Metadata> remove(Key key, ChangeOptions options, Removal removal) {
    if (removal.kind() == Removal.Kind.HELD) {
      parts.submitter.awaitReadable();
    }
    return parts.removals.prepare(key, options, removal, parts.reader::record).run();
  }

  /**
   * Deletes a key, as {@link #remove} does.
   *
   * @param forever whether the history of the key is removed, too
   */
  public Optional<Metadata> delete(Key key, Precondition condition, boolean forever) {
    return remove(
        key,
        ChangeOptions.NONE.when(condition),
        forever ? Removal.FOREVER : Removal.OF_PRESENT_VALUE);
  }

  /**
   * Brings back a former value of a key. The present one goes into the history.
   *
   * @param id empty for the newest former value, so that a second undo reverts the first
   * @return the new metadata of the key; empty when there is no such value and the condition allows
   *     that
   * @throws KittenException as {@link #remove}
   */
  public Optional<Metadata> undo(Key key, ChangeOptions options, Optional<VersionId> id) {
    parts.submitter.awaitReadable();
    return parts.restores.prepare(key, options, id, true).run();
  }

  /**
   * What an {@link #undo} would add to its bucket; empty if the bucket has no quota, the value does
   * not exist, or the undo needs no room.
   */
  public Optional<QuotaGuard.QuotaDemand> demandOfUndo(
      Key key, Optional<VersionId> id, String author) {
    return parts
        .buckets
        .quotas()
        .ofPut(key, RepresentationFields.NONE, 0, false)
        .filter(any -> parts.slots.isOwned(key.hash().slot(parts.slotReader.slots())))
        .flatMap(any -> parts.restores.demand(key, id, author));
  }

  /**
   * Soon removes the kept values that were deleted or replaced up to a time, in milliseconds since
   * 1970, if this copy leads.
   */
  public void purgeUndoValues(long upToMillis) {
    if (role().leads()) {
      parts.janitor.purgeKeptValuesUpTo(upToMillis);
    }
  }

  /** Deletes all keys in one step, and returns their number. */
  public long clear() {
    return parts.writer.clear();
  }

  /**
   * Lists keys in the order of their bytes, as of one moment.
   *
   * @param prefix only keys that start with it; empty for all
   * @param after only keys after this one
   * @param limit the maximum number of keys, at least 1
   */
  public Listing list(String prefix, Optional<Key> after, int limit) {
    return list(ListScope.of(prefix), after, new PageLimits(limit, PAGE_BYTES));
  }

  /**
   * Lists keys like {@link #list(String, Optional, int)}, with further limits, and optionally only
   * one level of them.
   *
   * @param after only keys after this one. If the list shows that key only by its common beginning,
   *     it continues after all keys with that beginning
   */
  public Listing list(ListScope scope, Optional<Key> after, PageLimits limits) {
    return parts.reader.list(scope, after, limits);
  }

  /**
   * As {@link #list(ListScope, Optional, PageLimits)}, for a scope that {@linkplain
   * ListScope#coversHistory lists histories}, in the form that nodes exchange.
   */
  public ListingPage listHistory(ListScope scope, Optional<Key> after, PageLimits limits) {
    return parts.reader.listHistory(scope, after, limits);
  }

  /** Opens a consistent view of everything in a slot. The caller closes it. */
  public StoreExport export(int slot) {
    parts.submitter.awaitReadable();
    return parts.export(slot);
  }

  /**
   * Opens a consistent view of the whole store for another copy, whether or not this one leads. The
   * caller closes it.
   */
  public StoreSnapshot snapshot() {
    // The view must also include the last entries of the log, even if they changed nothing. A
    // leader's log may begin with such entries, and a copy without them could not continue from
    // there.
    parts.makeDurable();
    return PinnedCursor.open(parts.database, parts.pins, StoreSnapshot::new);
  }

  /**
   * Starts to replace this store with another copy of it. The caller closes the install before the
   * store.
   *
   * @throws KittenException CONFLICT while another install is open
   */
  public SnapshotInstall startInstall() {
    return parts.startInstall();
  }

  /**
   * Starts an import that replaces the content of a slot. The caller closes it.
   *
   * @param replace whether the slot may contain keys
   * @throws KittenException CONFLICT when it contains keys and {@code replace} is false
   */
  public StoreImport startImport(int slot, boolean replace) {
    parts.submitter.awaitReadable();
    if (!replace && parts.view.counters(slot).keys() > 0) {
      throw ImportCommand.notEmpty();
    }
    parts.values.checkSpace();
    return new StoreImport(parts.submitter, parts.values, slot);
  }

  /**
   * The number of large values that have a record here, but no file yet; 0 on the only copy. At
   * least 1 until the whole store has been searched after opening.
   */
  public long missingBlobs() {
    return parts.keeper.missingCount();
  }

  /**
   * Creates a checkpoint: each copy records the digests of all its data, as of the same place in
   * the log. Returns the digests of this copy; call {@link #checkpoint(long)} on another copy to
   * get its digests.
   *
   * @param verify whether each copy should also verify its data on the disk soon
   */
  public Checkpoint newCheckpoint(boolean verify) {
    long number = parts.random.nextLong(1, Long.MAX_VALUE);
    return parts.submitter.submit(new CheckpointCommand(number, verify));
  }

  /**
   * The digests of this copy at a checkpoint; empty if it does not have that checkpoint, or has
   * dropped it.
   */
  public Optional<Checkpoint> checkpoint(long number) {
    return List.copyOf(parts.checkpoints).stream()
        .filter(kept -> kept.number() == number)
        .findAny();
  }

  /** A description of damaged rows in this copy; empty while none were found. */
  public Optional<String> damage() {
    return parts.damage.description();
  }

  /**
   * The number of values that are damaged on the disk, as found by reads and verification, without
   * those that were stored again or deleted. At least 1 while any other row is damaged, and at most
   * 100.
   */
  public long damagedValues() {
    return parts.damage.countDamagedValues(parts.reader::copyIn);
  }

  /** When the last verification ended, and any jump of the clock that should be reported. */
  public Housekeeping housekeeping() {
    return new Housekeeping(
        parts.verification.lastFinishedAt().orElse(null),
        null,
        parts.view.jumpState().jump().orElse(null),
        null);
  }

  /** The number of locked versions whose file no copy has. */
  public long lostValues() {
    return parts.keeper.lostCount();
  }

  /** Records that this copy is damaged, unless that is known already. */
  public void noteDamage(String description) {
    parts.damage.recordDamage(description);
  }

  /** Whether this copy is being replaced with another one, see {@link #startInstall}. */
  public boolean isInstalling() {
    return parts.isInstalling.get();
  }

  /** The state of this copy in its log. */
  public LogStatus logStatus() {
    return parts.log.status();
  }

  /** Identifies the oldest write that waits for the disk; empty if none does. */
  public OptionalLong oldestPendingWriteId() {
    return parts.log.pendingWrite();
  }

  /** The role of this copy in its log, as far as it knows; cheap enough for each request. */
  public LogStatus.Role role() {
    return parts.log.role();
  }

  /** The counters of this copy, whether or not it leads; cheap for a store of any size. */
  public StoreStats stats() {
    Counters sum = parts.slotReader.ownedTotals();
    return new StoreStats(
        sum.keys(),
        sum.bytes(),
        parts.database.diskBytes() + sum.blobBytes(),
        parts.database.openCursors(),
        parts.janitor.pinnedBlobs() + parts.reaper.pendingRemovalCount(),
        parts.janitor.pendingSweeps());
  }

  /** What takes the space of this store. */
  public SpaceUse spaceUse() {
    return StoreTotals.of(parts.database.residentRows())
        .spaceUse(parts.database.diskBytes(), parts.reclaimer.dueBytes());
  }

  /** As {@link StoreTotals#bytesBySlot}. */
  public Map<Integer, Long> bytesBySlot() {
    return StoreTotals.bytesBySlot(parts.database.residentRows());
  }

  /**
   * When this copy last changed, by the clock of the leader at that time; 1970 before the first
   * change.
   */
  public Instant lastChange() {
    return Instant.ofEpochMilli(parts.view.expiryTime(0).millis());
  }

  /** Waits for running calls, then closes the store. Later calls throw UNAVAILABLE. Idempotent. */
  @Override
  public void close() throws IOException {
    parts.close();
  }

  /**
   * Wakes the janitor, so that it soon applies the cluster settings that this worker has just
   * received.
   */
  public void settingsChanged() {
    parts.janitor.wake();
  }
}
