package io.kittenfs.kv;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.VersionListing;
import io.kittenfs.model.Gap;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.LockRule;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.Removal;
import io.kittenfs.model.VersionId;
import io.kittenfs.wire.FolderUndo;
import io.kittenfs.wire.ListedKey;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds what a request about all keys of a folder does to each. A plan reads its lists as it is
 * followed. Used by one thread.
 *
 * @param options those of each change, without a condition
 */
record FolderPlans(ClusterKeys keys, ListScope scope, ChangeOptions options) {

  /** What the {@link io.kittenfs.wire.FolderTotals} count beside the changes. */
  enum Note {
    NONE,
    NOT_OLDER,
    LOST,
    OVERTAKEN,
    LOCKED,
    NOT_KEPT,
    OLDER_HELD
  }

  /**
   * What becomes of a key.
   *
   * @param call empty if the key stays as it is
   * @param bytes of the values that it concerns
   * @param ifUnchanged counts if the call changes nothing
   */
  record Planned(Optional<KeyCall> call, long bytes, Note note, Note ifUnchanged) {
    /** A call that may find its key changed. */
    Planned(KeyCall call, long bytes) {
      this(Optional.of(call), bytes, Note.NONE, Note.OVERTAKEN);
    }

    /** A key that stays as it is. */
    Planned(Note why) {
      this(Optional.empty(), 0, why, Note.NONE);
    }

    static Planned ofRemoval(KeyCall call, long bytes, Note ifUnchanged) {
      return new Planned(Optional.of(call), bytes, Note.NONE, ifUnchanged);
    }

    Planned noting(Note other) {
      return new Planned(call, bytes, other, ifUnchanged);
    }
  }

  /** Deletes the keys that were stored since a time. */
  Iterator<Planned> delete(Instant since) {
    return Iterators.transform(
        Iterators.filter(values(scope), value -> !value.modifiedAt().isBefore(since)),
        value ->
            Planned.ofRemoval(
                new KeyCall.Delete(Key.of(value.key()), options, Removal.PRESENT),
                value.size(),
                Note.NONE));
  }

  /** Notes the keys of a deletion that have a present value, and hold an earlier one. */
  Iterator<Planned> notingHeld(Iterator<Planned> plan) {
    return noting(plan, Note.NOT_KEPT, entry -> entry.latest() && entry.value() != null);
  }

  /** Notes the keys whose history has a held value below an entry of some kind. */
  private Iterator<Planned> noting(
      Iterator<Planned> plan, Note note, Predicate<VersionEntry> isAbove) {
    PeekingIterator<VersionEntry> entries =
        Iterators.peekingIterator(history(scope.as(ListScope.Kind.FORMER)));
    return Iterators.transform(
        plan,
        planned ->
            planned.call().filter(call -> holdsBelow(entries, call.key(), isAbove)).isPresent()
                ? planned.noting(note)
                : planned);
  }

  private static boolean holdsBelow(
      PeekingIterator<VersionEntry> entries, Key key, Predicate<VersionEntry> isAbove) {
    boolean isBelow = false;
    while (skipsTo(entries, key)) {
      VersionEntry entry = entries.next();
      if (isBelow && entry.kind() == VersionEntry.Kind.UNDO && entry.held()) {
        return true;
      }
      isBelow |= isAbove.test(entry);
    }
    return false;
  }

  /** Removes the versions that are not present. The owner of each keeps those that are locked. */
  Iterator<Planned> removeOldVersions() {
    PeekingIterator<VersionEntry> entries =
        Iterators.peekingIterator(
            Iterators.filter(
                history(scope.isOfOneKey() ? scope : scope.as(ListScope.Kind.VERSIONS)),
                entry -> !entry.latest() || entry.value() == null));
    // The newest marker of a key can go only after the versions below it.
    Deque<VersionEntry> marker = new ArrayDeque<>();
    return iterate(
        () -> {
          if (marker.isEmpty() && entries.hasNext() && entries.peek().latest()) {
            marker.add(entries.next());
          }
          boolean goesOn =
              entries.hasNext()
                  && (marker.isEmpty() || marker.element().key().equals(entries.peek().key()));
          return Optional.ofNullable(goesOn ? entries.next() : marker.poll())
              .map(this::removalOfOld);
        });
  }

  private Planned removalOfOld(VersionEntry old) {
    KeyCall call =
        new KeyCall.Delete(
            Key.of(old.key()), options, Removal.ofOldVersion(VersionId.of(old.version())));
    return old.value() == null
        ? Planned.ofRemoval(call, 0, Note.NONE)
        : Planned.ofRemoval(call, old.value().size(), Note.LOCKED);
  }

  /** Gives the default lock of their bucket to the present values that lack it. */
  Iterator<Planned> protect(LockRule rule, Instant now) {
    ObjectLock lock = rule.lockUntil(now.plus(rule.length()));
    return Iterators.transform(
        Iterators.filter(
            history(scope.as(ListScope.Kind.VERSIONS)),
            entry -> ListedKey.isUnprotected(entry, rule, now)),
        entry ->
            ListedKey.lockOf(entry).governsBeyond(lock)
                ? new Planned(Note.LOCKED)
                : new Planned(new KeyCall.Lock(Key.of(entry.key()), lock), entry.value().size()));
  }

  /** Removes values for good: all, or the held ones. */
  Iterator<Planned> remove(Removal removal) {
    boolean isOnlyHeld = removal.kind() == Removal.Kind.HELD;
    return byKey(
        history(scope.as(isOnlyHeld ? ListScope.Kind.FORMER : ListScope.Kind.HISTORY)),
        entry ->
            (!isOnlyHeld || (entry.kind() == VersionEntry.Kind.UNDO && entry.held()))
                && !storedAt(entry).isBefore(removal.since()),
        removal);
  }

  private static Instant storedAt(VersionEntry entry) {
    return entry.value() == null ? entry.storedAt() : entry.value().modifiedAt();
  }

  private Iterator<Planned> byKey(
      Iterator<VersionEntry> all, Predicate<VersionEntry> isMeant, Removal removal) {
    PeekingIterator<VersionEntry> entries =
        Iterators.peekingIterator(Iterators.filter(all, isMeant::test));
    return iterate(
        () -> {
          if (!entries.hasNext()) {
            return Optional.empty();
          }
          String key = entries.peek().key();
          long bytes = 0;
          while (entries.hasNext() && entries.peek().key().equals(key)) {
            bytes += Optional.ofNullable(entries.next().value()).map(ListingEntry::size).orElse(0L);
          }
          return Optional.of(
              Planned.ofRemoval(
                  new KeyCall.Delete(Key.of(key), options, removal), bytes, Note.NONE));
        });
  }

  /**
   * Brings back deleted keys and, if asked, replaced values. Following it twice reverts nothing.
   */
  Iterator<Planned> undo(FolderUndo undo) {
    return noting(
        undoLast(undo, any -> true),
        Note.OLDER_HELD,
        entry -> !entry.latest() && entry.value() != null);
  }

  /**
   * Gives each key the value that it had at a time. A key that had none gets its last former value
   * if that is dated earlier, as those from a backup are.
   */
  Iterator<Planned> undoTo(Instant time, FolderUndo undo) {
    PeekingIterator<VersionEntry> then = Iterators.peekingIterator(history(scope.at(time)));
    return Iterators.concat(
        restore(time, false, List.of()), undoLast(undo, key -> !skipsTo(then, key)));
  }

  /** Passes the entries before a key, and returns whether the next one is of that key. */
  private static boolean skipsTo(PeekingIterator<VersionEntry> entries, Key key) {
    while (entries.hasNext() && Key.of(entries.peek().key()).compareTo(key) < 0) {
      entries.next();
    }
    return entries.hasNext() && entries.peek().key().equals(key.text());
  }

  private Iterator<Planned> undoLast(FolderUndo undo, Predicate<Key> isWanted) {
    Iterator<ListingEntry> former =
        Iterators.filter(
            values(undo.withReplaced() ? scope.ofKept() : scope.ofDeleted()),
            kept -> undo.covers(kept) && isWanted.test(Key.of(kept.key())));
    PeekingIterator<ListingEntry> present =
        Iterators.peekingIterator(
            undo.withReplaced() ? values(scope) : Collections.emptyIterator());
    return Iterators.transform(
        former,
        kept -> {
          while (present.hasNext()
              && Key.of(present.peek().key()).compareTo(Key.of(kept.key())) < 0) {
            present.next();
          }
          Optional<ListingEntry> now = take(present, kept.key());
          return now.isPresent() && !FolderUndo.isOlder(kept, now.get())
              ? new Planned(Note.NOT_OLDER)
              : new Planned(new KeyCall.Undo(Key.of(kept.key()), unchanged(now)), kept.size());
        });
  }

  /**
   * Gives each key the value that it had at a time.
   *
   * @param deletesNewer whether keys go that had none. Their values are held, so that even a full
   *     disk loses none of them
   * @param gaps those at that time. A key in one may have had a value, so it stays
   */
  Iterator<Planned> restore(Instant time, boolean deletesNewer, List<Gap> gaps) {
    PeekingIterator<VersionEntry> then = Iterators.peekingIterator(history(scope.at(time)));
    PeekingIterator<ListingEntry> present = Iterators.peekingIterator(values(scope));
    return iterate(
        () -> {
          while (then.hasNext() || present.hasNext()) {
            boolean isNewer =
                !then.hasNext()
                    || (present.hasNext()
                        && Key.of(present.peek().key()).compareTo(Key.of(then.peek().key())) < 0);
            Key key = Key.of(isNewer ? present.peek().key() : then.peek().key());
            Optional<ListingEntry> now = take(present, key.text());
            Optional<Planned> planned =
                isNewer
                    ? now.filter(any -> deletesNewer)
                        .map(
                            value ->
                                gaps.stream().anyMatch(gap -> gap.concerns(key.text()))
                                    ? new Planned(Note.LOST)
                                    : deletion(key, value))
                    : restoration(key, then.next(), now);
            if (planned.isPresent()
                && !InternalKeys.isOfUpload(key)
                && !InternalKeys.isMirrorState(key)) {
              return planned;
            }
          }
          return Optional.empty();
        });
  }

  private Planned deletion(Key key, ListingEntry newer) {
    ChangeOptions holding =
        new ChangeOptions(
            Precondition.matching(newer.etag()), options.idempotencyKey(), true, options.author());
    return new Planned(new KeyCall.Delete(key, holding, Removal.PRESENT), 0);
  }

  private Optional<Planned> restoration(Key key, VersionEntry then, Optional<ListingEntry> now) {
    if (then.kind() == VersionEntry.Kind.LOST) {
      return Optional.of(new Planned(Note.LOST));
    }
    return then.latest()
        ? Optional.empty()
        : Optional.of(
            new Planned(
                new KeyCall.Undo(key, unchanged(now), Optional.of(VersionId.of(then.version()))),
                then.value().size()));
  }

  /** A key that has changed since it was listed stays as it is. */
  private ChangeOptions unchanged(Optional<ListingEntry> present) {
    return options.when(
        present
            .map(value -> Precondition.matching(value.etag()))
            .orElseGet(Precondition.Absent::new));
  }

  private static Optional<ListingEntry> take(PeekingIterator<ListingEntry> values, String key) {
    return values.hasNext() && values.peek().key().equals(key)
        ? Optional.of(values.next())
        : Optional.empty();
  }

  private Iterator<ListingEntry> values(ListScope which) {
    return keys.list(which, Optional.empty(), Integer.MAX_VALUE).stream()
        .map(FolderPlans::entry)
        .iterator();
  }

  private static ListingEntry entry(ListedKey listed) {
    try {
      return listed.entry();
    } catch (IOException e) {
      throw new KittenException(ErrorCode.BAD_GATEWAY, "A worker sent a malformed list.", e);
    }
  }

  /** Fetches the first page at once, so that a worker that is down is noticed before any change. */
  private Iterator<VersionEntry> history(ListScope which) {
    Iterator<VersionEntry> entries = new VersionListing(keys, which).entries().iterator();
    boolean unused = entries.hasNext();
    return entries;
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
