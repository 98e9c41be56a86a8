package io.kittenfs.store;

import com.google.common.hash.HashCode;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.DiskReads;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.log.CommandLog;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.VersionId;
import io.kittenfs.store.blob.BlobKeeper;
import io.kittenfs.store.blob.OpenInlineValue;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.store.command.ExpireCommand;
import io.kittenfs.store.command.HorizonCommand;
import io.kittenfs.store.database.Damage;
import io.kittenfs.store.database.SlotStatesCache;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.runtime.ClockWatch;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.value.InlineValue;
import io.kittenfs.wire.ListingPage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reads keys directly from the database, after the log has confirmed that no newer value was
 * acknowledged elsewhere. Thread-safe.
 */
final class StoreReader {
  private static final int READ_ATTEMPTS = 16;

  /** A way to find the record of a key. */
  @FunctionalInterface
  interface RecordLookup {
    Optional<StoredRecord> of(KeyHash hash);
  }

  private final int slotCount;
  private final Database database;
  private final StoreView view;
  private final BlobKeeper blobs;
  private final CommandLog log;
  private final StoreClock clock;
  private final ClockWatch watch;
  private final Damage damage;
  private final QuickReads quickReads;
  private final SlotStatesCache slotStates;

  /**
   * @param slotCount the number of slots among which the keys are divided
   * @param damage is notified of damaged records
   */
  StoreReader(
      int slotCount,
      SlotStatesCache slotStates,
      Database database,
      StoreView view,
      BlobKeeper blobs,
      ClockWatch watch,
      Damage damage) {
    this.slotCount = slotCount;
    this.database = database;
    this.view = view;
    this.blobs = blobs;
    this.log = watch.log();
    this.clock = watch.clock();
    this.watch = watch;
    this.damage = damage;
    this.slotStates = slotStates;
    this.quickReads = new QuickReads(clock.steady(), DiskReads::bytesReadByProcess);
  }

  /** As {@link Store#get}. */
  Optional<OpenValue> get(KeyHash hash) {
    return get(hash, this::record);
  }

  /**
   * Opens the value of the record that is found. If its row or its file is gone, the record is
   * looked up again.
   */
  Optional<OpenValue> get(KeyHash hash, RecordLookup records) {
    IOException failure = null;
    Optional<StoredRecord> record = Optional.empty();
    for (int failedFiles = 0; failedFiles < READ_ATTEMPTS; ) {
      Optional<Metadata> failedBefore = record.map(StoredRecord::metadata);
      record = records.of(hash);
      if (record.isEmpty()) {
        return Optional.empty();
      }
      if (record.get().blob().isEmpty()) {
        Optional<OpenValue> small = openSmallValue(record.get());
        if (small.isPresent()) {
          return small;
        }
        // A row is removed together with its record, so only damage can fail twice in one record.
        if (failedBefore.equals(record.map(StoredRecord::metadata))) {
          throw damaged(record.get());
        }
        continue;
      }
      try {
        return Optional.of(blobs.openValue(record.get()));
      } catch (IOException e) {
        // Most likely the value was replaced meanwhile, and a newer record names a newer file. The
        // system may report "no such file" or, while another thread reads the old file, "access
        // denied" (Windows).
        failure = e;
        failedFiles++;
      }
    }
    record.ifPresent(blobs::handleUnopenedFile);
    throw new KittenException(
        ErrorCode.INTERNAL, "This object's file cannot be read. See the server's log.", failure);
  }

  /** Empty for a large value, and for a small one that is missing or damaged. */
  private Optional<OpenValue> openSmallValue(StoredRecord record) {
    return damage
        .recordReadFailures(() -> view.smallValueOf(record))
        .filter(InlineValue::isWhole)
        .map(value -> new OpenInlineValue(record.metadata(), value));
  }

  /** As {@link Store#getHeld}. */
  Optional<OpenValue> getHeld(Key key) {
    return getFormer(
        key,
        (history, time) ->
            history
                .entriesOlderThan(Long.MAX_VALUE, Set.of(Layer.HELD))
                .filter(entry -> !time.hasExpired(entry.record()))
                .findFirst());
  }

  /** As {@link Store#getVersion}. */
  Optional<OpenValue> getVersion(Key key, Optional<VersionId> id, Set<Layer> layers) {
    return getFormer(
        key,
        (history, time) ->
            (id.isPresent()
                    ? history.find(id.get(), layers)
                    : history.newest(layers).filter(entry -> !time.hasExpired(entry.record())))
                .filter(
                    new HistoryDescription(history, time, () -> view.versioning(key))::isVisible));
  }

  private Optional<OpenValue> getFormer(Key key, HistoryEntryPicker choice) {
    return get(
        key.hash(),
        same -> log.read(() -> entryWithinRead(key, choice)).map(HistoryEntry::recordForReaders));
  }

  /** Picks an entry of a history. */
  @FunctionalInterface
  interface HistoryEntryPicker {
    Optional<HistoryEntry> in(KeyHistory history, ExpiryTime time);
  }

  /**
   * Finds an entry of a history in this copy, as of one moment, without asking the other copies.
   */
  Optional<HistoryEntry> entryWithinRead(Key key, HistoryEntryPicker choice) {
    int slot = key.hash().slot(slotCount);
    long now = clock.millisForExpiry();
    return damage.recordReadFailures(() -> {
      try (Cursor cursor = database.cursor()) {
        StoreView then = new StoreView(cursor::get);
        KeyHistory history =
            KeyHistory.of(
                then,
                KeyHistory.RowSeeker.of(cursor),
                slot,
                then.requireOwned(slot).generation(),
                key);
        return choice.in(history, view.expiryTime(now)).map(history::withBytes);
      }
    });
  }

  /** Finds a value that {@link Damage} knows, in this copy. */
  Optional<StoredRecord> copyIn(Layer layer, KeyHash address) {
    int slot = address.slot(slotCount);
    return layer == Layer.VALUES
        ? recordInThisCopy(address)
        : view.record(layer, slot, view.slot(slot).generation(), address);
  }

  /** As {@link Store#tryGet}. */
  Optional<OpenValue> tryGet(KeyHash hash) {
    return clock.isReady() ? quickReads.read(() -> inMemory(hash)) : Optional.empty();
  }

  private Optional<OpenValue> inMemory(KeyHash hash) {
    return damage
        .recordReadFailures(
            () -> log.tryRead(() -> recordEvenIfExpired(hash)).orElse(Optional.empty()))
        .filter(record -> !isExpired(record))
        .flatMap(this::openSmallValue);
  }

  private KittenException damaged(StoredRecord record) {
    damage.recordDamagedValue(record);
    return new KittenException(
        ErrorCode.INTERNAL, "This object is damaged on the disk. See the server's log.");
  }

  /**
   * Finds the record of a key. The result is only valid if the slot is still here and shows the
   * same generation afterwards.
   */
  Optional<StoredRecord> record(KeyHash hash) {
    return damage.recordReadFailures(() -> log.read(() -> present(hash)));
  }

  /** As {@link #record}, for a caller that is within {@link CommandLog#read} already. */
  Optional<StoredRecord> recordWithinRead(KeyHash hash) {
    return damage.recordReadFailures(() -> present(hash));
  }

  /** As {@link CommandLog#read}, if the slot of this key is here. */
  <T> T readIfSlotOwned(KeyHash hash, Supplier<T> reading) {
    return log.read(() -> {
      view.requireOwned(hash.slot(slotCount));
      return reading.get();
    });
  }

  private Optional<StoredRecord> present(KeyHash hash) {
    while (true) {
      Optional<StoredRecord> record = recordEvenIfExpired(hash);
      if (record.isEmpty() || !isExpired(record.get())) {
        return record;
      }
      if (makeExpiryFinal(hash, record.get(), clock.millisForExpiry())) {
        return Optional.empty();
      }
      // The record was replaced before it expired: look again.
    }
  }

  /**
   * Makes sure that later reads on all copies find an expired record gone. Returns false if it has
   * not expired after all.
   */
  private boolean makeExpiryFinal(KeyHash hash, StoredRecord record, long nowMillis) {
    if (view.expiryTime(nowMillis).hasExpiredOnlyBy(clock.skipped().get(), record)) {
      if (!view.expiryTime(0).hasExpired(record)) {
        log.submitAndWait(HorizonCommand.onlyTakingVersion(nowMillis));
      }
      return true;
    }
    // If the clock has just been corrected, the versions of the wrong time must not expire it.
    var _ = watch.checkForBackwardJump();
    return log.submitAndWait(new ExpireCommand(hash.slot(slotCount), List.of(hash), nowMillis));
  }

  /** Finds a record even if it has expired. */
  private Optional<StoredRecord> recordEvenIfExpired(KeyHash hash) {
    int slot = hash.slot(slotCount);
    SlotState after = view.requireOwned(slot);
    while (true) {
      SlotState before = after;
      Optional<StoredRecord> record = view.record(slot, before.generation(), hash);
      after = view.requireOwned(slot);
      if (after.hasSameEpochAndGeneration(before)) {
        return record;
      }
    }
  }

  /**
   * The record of a key in this copy, if its slot is here, whether or not this copy leads. Changes
   * nothing.
   */
  Optional<StoredRecord> possiblyStaleRecord(KeyHash hash) {
    return recordEvenIfExpired(hash).filter(record -> !isExpired(record));
  }

  /** As {@link Store#metadataInThisCopy}. */
  Optional<StoredRecord> recordInThisCopy(KeyHash hash) {
    int slot = hash.slot(slotCount);
    return view.record(slot, view.slot(slot).generation(), hash)
        .filter(record -> !isExpired(record));
  }

  /** As {@link Store#openFile}. */
  Optional<OpenValue> openFile(KeyHash hash, HashCode digest) {
    return damage
        .recordReadFailures(() -> recordInThisCopy(hash))
        .filter(record -> record.metadata().digest().equals(digest))
        .flatMap(blobs::openIfHere);
  }

  /**
   * Makes sure that a key is expired for all readers after a write found it expired by this clock.
   * That write was applied here, so the database is recent enough.
   */
  void expire(KeyHash hash, long nowMillis) {
    int slot = hash.slot(slotCount);
    SlotState state = view.slot(slot);
    Optional<StoredRecord> record = view.record(slot, state.generation(), hash);
    if (record.isPresent() && isExpired(record.get(), nowMillis)) {
      var _ = makeExpiryFinal(hash, record.get(), nowMillis);
    }
  }

  /** As {@link Store#list(ListScope, Optional, PageLimits)}. */
  Listing list(ListScope scope, Optional<Key> after, PageLimits limits) {
    return log.read(() -> {
      long now = clock.millisForExpiry();
      try (Cursor cursor = database.cursor()) {
        return new Lister(cursor, slotStates.of(cursor), now, limits, limits.startTimer(clock))
            .list(scope, after);
      }
    });
  }

  /** As {@link Store#listHistory}. */
  ListingPage listHistory(ListScope scope, Optional<Key> after, PageLimits limits) {
    return log.read(() -> {
      if (scope.isAtOneTime()) {
        watch.requireRightDates();
      }
      long now = clock.millisForExpiry();
      try (Cursor cursor = database.cursor()) {
        return new HistoryLister(cursor, slotStates.of(cursor), now, scope)
            .page(after, limits, limits.startTimer(clock));
      }
    });
  }

  private boolean isExpired(StoredRecord record, long nowMillis) {
    return record.metadata().expires().isPresent() && view.expiryTime(nowMillis).hasExpired(record);
  }

  /** Reads the clock only for a value that expires. */
  private boolean isExpired(StoredRecord record) {
    return record.metadata().expires().isPresent() && isExpired(record, clock.millisForExpiry());
  }
}
