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
import io.kittenfs.keys.KeyListing;
import io.kittenfs.keys.VersionListing;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.Removal;
import io.kittenfs.model.VersionId;
import io.kittenfs.wire.FolderUndo;
import io.kittenfs.wire.ListedKey;
import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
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

  /**
   * What becomes of a key.
   *
   * @param call empty if the key stays as it is
   * @param bytes of the values that it concerns
   * @param isLost whether it stays because the wanted value is no longer kept
   */
  record Planned(Optional<KeyCall> call, long bytes, boolean isLost) {
    /** Its kept value is not the older one. */
    static final Planned NOT_OLDER = new Planned(Optional.empty(), 0, false);

    static final Planned LOST = new Planned(Optional.empty(), 0, true);

    Planned(KeyCall call, long bytes) {
      this(Optional.of(call), bytes, false);
    }
  }

  /** Deletes the keys that were stored since a time. */
  Iterator<Planned> delete(Instant since) {
    return Iterators.transform(
        Iterators.filter(values(scope), value -> !value.modifiedAt().isBefore(since)),
        value ->
            new Planned(
                new KeyCall.Delete(Key.of(value.key()), options, Removal.PRESENT), value.size()));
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
          return Optional.of(new Planned(new KeyCall.Delete(Key.of(key), options, removal), bytes));
        });
  }

  /**
   * Brings back deleted keys and, if asked, replaced values. Following it twice reverts nothing.
   */
  Iterator<Planned> undo(FolderUndo undo) {
    if (undo.withReplaced() && undo.since().isPresent()) {
      return restore(undo.since().get().minusMillis(1), false);
    }
    Iterator<ListingEntry> former =
        Iterators.filter(
            values(undo.withReplaced() ? scope.ofKept() : scope.ofDeleted()), undo::covers);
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
              ? Planned.NOT_OLDER
              : new Planned(new KeyCall.Undo(Key.of(kept.key()), unchanged(now)), kept.size());
        });
  }

  /**
   * Gives each key the value that it had at a time.
   *
   * @param deletesNewer whether keys go that had none. Their values are held, so that even a full
   *     disk loses none of them
   */
  Iterator<Planned> restore(Instant time, boolean deletesNewer) {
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
                    ? now.filter(any -> deletesNewer).map(value -> deletion(key, value))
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
      return Optional.of(Planned.LOST);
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
    KeyListing listing = keys.list(which, Optional.empty(), Integer.MAX_VALUE);
    return iterate(() -> listing.next().map(FolderPlans::entry));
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
