package io.kittenfs.keys.folders;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.keys.folders.FolderStep.Action;
import io.kittenfs.keys.folders.FolderStep.Note;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.wire.FolderUndo;
import io.kittenfs.wire.ListedKey;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Plans operations on a whole folder, such as deleting or restoring it. A plan is an iterator of
 * steps, each of which describes what happens to one key or version. The server, the commands and
 * the console all use these plans. A plan reads its listings lazily, as it is iterated. Used by one
 * thread.
 */
public record FolderPlans(FolderLists lists) {

  /** Deletes the keys that were stored since a time. */
  public Iterator<FolderStep> delete(Instant storedSince) {
    return Iterators.transform(
        Iterators.filter(
            lists.values(ListScope.Kind.PRESENT),
            value -> !value.modifiedAt().isBefore(storedSince)),
        value ->
            new FolderStep(
                    value.key(),
                    Action.DELETE,
                    value.etag(),
                    null,
                    Instant.EPOCH,
                    value.size(),
                    Note.NONE,
                    Note.NONE,
                    null)
                .displacing(value));
  }

  /**
   * Adds the note {@code NOT_KEPT} to each step of a deletion plan whose key has both a current
   * value and an older value that is held.
   */
  public Iterator<FolderStep> withNotesOnHeldValues(Iterator<FolderStep> plan) {
    return addNoteIfOlderValueHeld(
        plan, Note.NOT_KEPT, entry -> entry.latest() && entry.value() != null);
  }

  /**
   * Adds a note to the steps whose key has a held value that is older than an entry matching {@code
   * isReferenceEntry}.
   */
  private Iterator<FolderStep> addNoteIfOlderValueHeld(
      Iterator<FolderStep> plan, Note note, Predicate<VersionEntry> isReferenceEntry) {
    PeekingIterator<VersionEntry> entries =
        Iterators.peekingIterator(lists.history(ListScope.Kind.FORMER));
    return Iterators.transform(
        plan,
        step ->
            step.changesKey()
                    && step.note() == Note.NONE
                    && hasOlderHeldValue(entries, Key.of(step.key()), isReferenceEntry)
                ? step.withNote(note)
                : step);
  }

  private static boolean hasOlderHeldValue(
      PeekingIterator<VersionEntry> entries, Key key, Predicate<VersionEntry> isReferenceEntry) {
    boolean isBelow = false;
    while (advanceToKey(entries, key)) {
      VersionEntry entry = entries.next();
      if (isBelow && entry.kind() == VersionEntry.Kind.UNDO && entry.held()) {
        return true;
      }
      isBelow |= isReferenceEntry.test(entry);
    }
    return false;
  }

  /**
   * Removes all versions except the present values. The owner of each key keeps the versions that
   * are locked.
   */
  public Iterator<FolderStep> removeOldVersions(Instant now) {
    PeekingIterator<VersionEntry> entries =
        Iterators.peekingIterator(
            Iterators.filter(
                lists.history(ListScope.Kind.VERSIONS),
                entry -> !entry.latest() || entry.value() == null));
    // A key's newest delete marker can be removed only after the versions below it, so it stays if
    // one of them is locked.
    Deque<VersionEntry> marker = new ArrayDeque<>();
    return iterate(() -> {
      if (marker.isEmpty() && entries.hasNext() && entries.peek().latest()) {
        marker.add(entries.next());
      }
      boolean goesOn =
          entries.hasNext()
              && (marker.isEmpty() || marker.element().key().equals(entries.peek().key()));
      Optional<FolderStep> step =
          Optional.ofNullable(goesOn ? entries.next() : marker.poll())
              .map(old -> removalOfOld(old, now));
      if (step.filter(it -> it.ifUnchanged() == Note.LOCKED).isPresent()) {
        marker.clear();
      }
      return step;
    });
  }

  private static FolderStep removalOfOld(VersionEntry old, Instant now) {
    Note ifUnchanged =
        old.value() == null ? Note.NONE : isLocked(old, now) ? Note.LOCKED : Note.HELD;
    return new FolderStep(
        old.key(),
        Action.DESTROY_VERSION,
        null,
        old.version(),
        Instant.EPOCH,
        size(old),
        Note.NONE,
        ifUnchanged,
        null);
  }

  private static long size(VersionEntry entry) {
    return entry.value() == null ? 0 : entry.value().size();
  }

  private static boolean isLocked(VersionEntry entry, Instant now) {
    ObjectLock lock = ListedKey.lockOf(entry);
    return lock.isHeld()
        || lock.periodAt(now).isPresent()
        || (entry.latest() && lock.daysAfter() > 0);
  }

  /** Plans to apply the bucket's default object lock to each current value that lacks it. */
  public Iterator<FolderStep> applyDefaultLock(LockRule rule, Instant now) {
    ObjectLock lock = rule.lockUntil(now.plus(rule.defaultRetention()));
    return Iterators.transform(
        Iterators.filter(
            lists.history(ListScope.Kind.VERSIONS),
            entry -> ListedKey.isUnprotected(entry, rule, now)),
        entry ->
            ListedKey.lockOf(entry).governanceOutlastsComplianceOf(lock)
                ? FolderStep.leavingUnchanged(entry.key(), Note.LOCKED)
                : FolderStep.changing(entry.key(), Action.LOCK, null, null, size(entry)));
  }

  /**
   * Permanently removes the values that were stored since a time: all of them, or only the held
   * ones. Marks the keys for which a lock forbids the removal.
   */
  public Iterator<FolderStep> destroy(boolean isOnlyHeld, Instant storedSince, Instant now) {
    PeekingIterator<VersionEntry> entries =
        Iterators.peekingIterator(
            Iterators.filter(
                lists.history(isOnlyHeld ? ListScope.Kind.FORMER : ListScope.Kind.HISTORY),
                entry ->
                    (!isOnlyHeld || (entry.kind() == VersionEntry.Kind.UNDO && entry.held()))
                        && !storedAt(entry).isBefore(storedSince)));
    return iterate(() -> {
      if (!entries.hasNext()) {
        return Optional.empty();
      }
      VersionEntry newest = entries.peek();
      long bytes = 0;
      boolean hasLock = false;
      while (entries.hasNext() && entries.peek().key().equals(newest.key())) {
        VersionEntry entry = entries.next();
        bytes += size(entry);
        hasLock |= entry.kind() == VersionEntry.Kind.VERSION && isLocked(entry, now);
      }
      boolean isPresent = newest.latest() && newest.kind() == VersionEntry.Kind.VERSION;
      return Optional.of(
          new FolderStep(
              newest.key(),
              isOnlyHeld ? Action.DESTROY_HELD : Action.DESTROY,
              isPresent ? newest.value().etag() : null,
              newest.version(),
              storedSince,
              bytes,
              hasLock ? Note.LOCKED : Note.NONE,
              Note.NONE,
              null));
    });
  }

  private static Instant storedAt(VersionEntry entry) {
    return entry.value() == null ? entry.storedAt() : entry.value().modifiedAt();
  }

  /**
   * Brings back deleted keys and, if asked, replaced values. Running the plan a second time does
   * not revert the first run.
   *
   * <p>If the undo has a {@linkplain FolderUndo#time time}, each key gets the value that it had at
   * that time. A key that had no value then gets its most recent former value, provided that this
   * value's modification time is earlier. That is the case for values restored from a backup.
   */
  public Iterator<FolderStep> undo(FolderUndo undo) {
    if (undo.time().isEmpty()) {
      return addNoteIfOlderValueHeld(
          undoLast(undo, any -> true),
          Note.OLDER_HELD,
          entry -> !entry.latest() && entry.value() != null);
    }
    Instant time = undo.time().get();
    PeekingIterator<VersionEntry> then = Iterators.peekingIterator(lists.at(time));
    return Iterators.concat(
        restore(time, newer -> Optional.empty()), undoLast(undo, key -> !advanceToKey(then, key)));
  }

  /** Skips the entries before a key, and returns whether the next entry belongs to that key. */
  private static boolean advanceToKey(PeekingIterator<VersionEntry> entries, Key key) {
    while (entries.hasNext() && Key.of(entries.peek().key()).compareTo(key) < 0) {
      entries.next();
    }
    return entries.hasNext() && entries.peek().key().equals(key.text());
  }

  private Iterator<FolderStep> undoLast(FolderUndo undo, Predicate<Key> isWanted) {
    Iterator<ListingEntry> former =
        Iterators.filter(
            lists.values(undo.withReplaced() ? ListScope.Kind.KEPT : ListScope.Kind.DELETED),
            kept -> undo.covers(kept) && isWanted.test(Key.of(kept.key())));
    PeekingIterator<ListingEntry> present =
        Iterators.peekingIterator(
            undo.withReplaced()
                ? lists.values(ListScope.Kind.PRESENT)
                : Collections.emptyIterator());
    return Iterators.transform(
        former,
        kept -> {
          while (present.hasNext()
              && Key.of(present.peek().key()).compareTo(Key.of(kept.key())) < 0) {
            present.next();
          }
          Optional<ListingEntry> now = takeIfNextHasKey(present, kept.key());
          return now.isPresent() && !FolderUndo.isOlder(kept, now.get())
              ? FolderStep.leavingUnchanged(kept.key(), Note.NOT_OLDER)
              : FolderStep.restoring(kept, null, now);
        });
  }

  /**
   * Gives each key the value that it had at a time, and deletes those that had none.
   *
   * @param isInGap whether a gap in the history may hide a value that the key had at that time;
   *     such a key is left unchanged
   */
  public Iterator<FolderStep> restoreTo(Instant time, Predicate<String> isInGap) {
    return restore(
        time,
        newer ->
            Optional.of(
                isInGap.test(newer.key())
                    ? FolderStep.leavingUnchanged(newer.key(), Note.UNKNOWN)
                    : FolderStep.deletingNewer(newer)));
  }

  private Iterator<FolderStep> restore(
      Instant time, Function<ListingEntry, Optional<FolderStep>> stepForKeyCreatedLater) {
    PeekingIterator<VersionEntry> then = Iterators.peekingIterator(lists.at(time));
    PeekingIterator<ListingEntry> present =
        Iterators.peekingIterator(lists.values(ListScope.Kind.PRESENT));
    return iterate(() -> {
      while (then.hasNext() || present.hasNext()) {
        boolean isNewer =
            !then.hasNext()
                || (present.hasNext()
                    && Key.of(present.peek().key()).compareTo(Key.of(then.peek().key())) < 0);
        Key key = Key.of(isNewer ? present.peek().key() : then.peek().key());
        Optional<ListingEntry> now = takeIfNextHasKey(present, key.text());
        Optional<FolderStep> step =
            isNewer ? now.flatMap(stepForKeyCreatedLater) : restoration(then.next(), now);
        if (step.isPresent()
            && !InternalKeys.isUploadOrWebhookKey(key)
            && !InternalKeys.isMirrorState(key)) {
          return step;
        }
      }
      return Optional.empty();
    });
  }

  private static Optional<FolderStep> restoration(
      VersionEntry pastVersion, Optional<ListingEntry> presentValue) {
    if (pastVersion.kind() == VersionEntry.Kind.LOST) {
      return Optional.of(FolderStep.leavingUnchanged(pastVersion.key(), Note.LOST));
    }
    return pastVersion.latest()
        ? Optional.empty()
        : Optional.of(
            FolderStep.restoring(pastVersion.value(), pastVersion.version(), presentValue));
  }

  private static Optional<ListingEntry> takeIfNextHasKey(
      PeekingIterator<ListingEntry> values, String key) {
    return values.hasNext() && values.peek().key().equals(key)
        ? Optional.of(values.next())
        : Optional.empty();
  }

  private static <T> Iterator<T> iterate(Supplier<Optional<T>> next) {
    return new AbstractIterator<>() {
      @Override
      protected T computeNext() {
        return next.get().orElseGet(this::endOfData);
      }
    };
  }
}
