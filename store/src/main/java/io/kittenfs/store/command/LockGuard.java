package io.kittenfs.store.command;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.Origin;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Refuses each command that would remove a locked version, change its value, or weaken its lock.
 * The guard sees every record that a command writes or removes, and compares the old and new
 * records at the end, so it needs no knowledge of individual commands. A locked version may still
 * move to another layer and get other tags.
 *
 * <p>Only records of owned slots are checked, so that the records that a move has left behind can
 * be swept.
 */
final class LockGuard {
  private final StoreView view;

  /** The locked versions that the command has touched, as they were before it. */
  private final Map<Version, LockedEntry> lockedBefore = new LinkedHashMap<>();

  /** The locked versions that the command has written, and not removed again. */
  private final Map<Version, LockedEntry> lockedAfter = new HashMap<>();

  private final LockTimes times;
  private boolean bypassesGovernance;
  private boolean mayReleaseLegalHolds;
  private boolean ignoresAllLocks;

  /** Only chooses the message of a refusal. */
  private Instant wallClock = Instant.EPOCH;

  private record Version(Key key, long id) {
    Version(Metadata value) {
      this(value.key(), value.historyId());
    }
  }

  private record LockedEntry(Layer layer, Metadata value, ObjectLock lock) {
    boolean isPresent() {
      return layer == Layer.VALUES;
    }
  }

  LockGuard(StoreView view, LockTimes times) {
    this.view = view;
    this.times = times;
  }

  LockTimes times() {
    return times;
  }

  /** Lets a refusal explain why a lock lasts beyond its date. */
  void noteWallClock(long nowMillis) {
    wallClock = Instant.ofEpochMilli(nowMillis);
  }

  /** Allows this command to ignore retention periods in governance mode. */
  void bypassGovernance() {
    bypassesGovernance = true;
  }

  /** Lets this command turn a legal hold off. */
  void allowLegalHoldRelease() {
    mayReleaseLegalHolds = true;
  }

  /** Lets this command remove any version, because the operator has ordered it. */
  void ignoreAllLocks() {
    ignoresAllLocks = true;
  }

  /**
   * Notes the old and the new state of a record, if it is a locked version, for the comparison at
   * the end of the command.
   */
  void changed(
      int slot, int generation, Optional<StoredRecord> removed, Optional<StoredRecord> written) {
    removed
        .flatMap(record -> lockedEntryOf(slot, generation, record))
        .ifPresent(place -> {
          if (lockedAfter.remove(new Version(place.value())) == null) {
            lockedBefore.putIfAbsent(new Version(place.value()), place);
          }
        });
    written
        .flatMap(record -> lockedEntryOf(slot, generation, record))
        .ifPresent(place -> lockedAfter.put(new Version(place.value()), place));
  }

  /**
   * Returns the layer, metadata and lock of a record. Empty if the record has no lock, or is not a
   * version in a slot that this store owns.
   */
  private Optional<LockedEntry> lockedEntryOf(int slot, int generation, StoredRecord record) {
    ObjectLock lock = ObjectLock.of(record.metadata());
    if (lock.isNone() || !KeyHistory.VERSION_LAYERS.contains(Layer.of(generation))) {
      return Optional.empty();
    }
    SlotState state = view.slot(slot);
    return Optional.of(new LockedEntry(Layer.of(generation), record.metadata(), lock))
        .filter(any -> state.ownsVisibleGeneration(generation));
  }

  /** Whether a lock forbids this command to remove an entry. */
  boolean protects(Layer layer, Metadata value) {
    return protects(new LockedEntry(layer, value, ObjectLock.of(value)));
  }

  private boolean protects(LockedEntry place) {
    if (ignoresAllLocks) {
      return false;
    }
    return place.lock().isHeld()
        || bindingPeriod(place).isPresent()
        || (place.isPresent() && place.lock().daysAfter() > 0);
  }

  /** The retention period that binds this command; empty if it has ended or is bypassed. */
  private Optional<ObjectLock.RetentionPeriod> bindingPeriod(LockedEntry place) {
    return place
        .lock()
        .periodAt(Instant.ofEpochMilli(times.passed()))
        .filter(period -> period.mode() == ObjectLock.Mode.COMPLIANCE || !bypassesGovernance);
  }

  /** Throws a {@link Refusal} with FORBIDDEN if the command has broken a lock. */
  void check() {
    lockedBefore.forEach((version, was) -> {
      if (protects(was) && !isLockPreserved(was, lockedAfter.get(version))) {
        throw isOverdue(was) ? overdue() : refusal(was.value());
      }
    });
  }

  private boolean isLockPreserved(LockedEntry entryBefore, LockedEntry entryAfter) {
    if (entryAfter == null) {
      return false;
    }
    Optional<ObjectLock.RetentionPeriod> next = entryAfter.lock().period();
    // Of several versions that share their bytes (twins), only one stores them, and the others are
    // links to it. A command may move the bytes to another twin, so the digest of a link is not
    // compared.
    boolean isLink =
        entryAfter.value().origin().is(Origin.Trait.LINK)
            || entryBefore.value().origin().is(Origin.Trait.LINK);
    return (isLink || entryAfter.value().digest().equals(entryBefore.value().digest()))
        && (entryAfter.lock().isHeld() || !entryBefore.lock().isHeld() || mayReleaseLegalHolds)
        && entryAfter.lock().daysAfter() >= entryBefore.lock().daysAfter()
        && (entryBefore.lock().daysAfter() == 0
            || next.filter(it -> it.mode() == ObjectLock.Mode.COMPLIANCE).isPresent())
        && bindingPeriod(entryBefore)
            .map(period ->
                next.filter(
                        it -> it.mode() == period.mode() && !it.until().isBefore(period.until()))
                    .isPresent())
            .orElse(true);
  }

  /** Whether only a period whose date has passed protects an entry. */
  private boolean isOverdue(LockedEntry place) {
    return !place.lock().isHeld()
        && place.lock().periodAt(wallClock).isEmpty()
        && !(place.isPresent() && place.lock().daysAfter() > 0);
  }

  private static Refusal overdue() {
    return new Refusal(
        ErrorCode.FORBIDDEN,
        "A version of this key is locked beyond its date, because a lock counts only the time for which the server has run. Nothing was changed; if the clock is right, run `kittenfs confirm-time` on that machine.");
  }

  /** The message leaves the lock itself out, because its reader may lack the right to see it. */
  private static Refusal refusal(Metadata value) {
    return new Refusal(
        ErrorCode.FORBIDDEN,
        "The version %s of this key is locked, and nothing was changed. `kittenfs ls --versions` shows its lock."
            .formatted(value.versionId()));
  }
}
