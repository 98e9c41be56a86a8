package io.kittenfs.store;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.UnsignedBytes;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Metadata;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.IndexState;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.NameEntry;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.SlotStates;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.runtime.PageTimer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Lists keys in order through one cursor, so that index, slots and records are from the same
 * moment. The index of names does not hold the metadata that a list returns. That would save
 * reading the records, but each PUT of an existing key would have to write its name's row as well.
 */
final class Lister {
  private static final Comparator<byte[]> ORDER = UnsignedBytes.lexicographicalComparator();

  /**
   * @param hash the hash of the key that has the record
   * @param isPrefix whether the name stands for all keys that begin with it
   */
  private record Name(Key key, KeyHash hash, NameEntry entry, boolean isPrefix) {}

  private record VisibleEntry(Metadata metadata, boolean isHeld) {}

  private static final Comparator<Name> BY_KEY_HASH =
      Comparator.comparing(name -> name.hash().bytes(), ORDER);

  private final Cursor cursor;
  private final StoreView view;
  private final SlotStates states;
  private final ExpiryTime time;
  private final PageLimits limits;
  private final PageTimer timer;
  private final Supplier<Boolean> hasIndexes;
  private long keyBytes;

  Lister(Cursor cursor, SlotStates states, long nowMillis, PageLimits limits, PageTimer timer) {
    this.limits = limits;
    this.timer = timer;
    this.cursor = cursor;
    this.view = new StoreView(cursor::get);
    this.states = states;
    this.time = view.expiryTime(nowMillis);
    this.hasIndexes = Suppliers.memoize(() -> view.indexState() == IndexState.COMPLETE);
  }

  /**
   * Lists what the scope asks for.
   *
   * @throws KittenException CONFLICT for uploads, until their index is complete
   */
  Listing list(ListScope scope, Optional<Key> after) {
    if (scope.kind() == ListScope.Kind.UPLOADS && !hasIndexes.get()) {
      throw new KittenException(ErrorCode.CONFLICT, "The index of uploads is not complete yet.");
    }
    List<Name> names = names(scope, after);
    List<Name> page = isTooLong(names) ? names.subList(0, names.size() - 1) : names;
    try {
      List<VisibleEntry> entries = new ArrayList<>();
      int read = 0;
      // Long slices are read faster. Doubling them lets the last one at most double the time.
      while (read < page.size() && timer.hasTimeAfter(read)) {
        int end = Math.min(page.size(), Math.max(PageTimer.MIN_READS, 2 * read));
        entries.addAll(entries(scope, withoutPrefixes(page.subList(read, end))));
        read = end;
      }
      return listing(names, read, entries, List.of());
    } catch (KittenException e) {
      if (!scope.salvage() || e.code() != ErrorCode.INTERNAL) {
        throw e;
      }
      // A cursor reads nothing more after a damaged block, so return the keys without their
      // metadata.
      return listing(names, page.size(), List.of(), withoutPrefixes(page));
    }
  }

  /** The page of the first {@code count} names. */
  private Listing listing(
      List<Name> names, int count, List<VisibleEntry> entries, List<Name> unread) {
    return new Listing(
        Lists.transform(entries, VisibleEntry::metadata),
        heldKeys(entries),
        unread.stream().map(Name::key).toList(),
        names.stream().limit(count).filter(Name::isPrefix).map(Name::key).toList(),
        count < names.size() ? Optional.of(names.get(count - 1).key()) : Optional.empty(),
        states.owned());
  }

  private static List<Name> withoutPrefixes(List<Name> names) {
    return names.stream().filter(name -> !name.isPrefix()).toList();
  }

  private static Set<Key> heldKeys(List<VisibleEntry> entries) {
    return entries.stream()
        .filter(VisibleEntry::isHeld)
        .map(entry -> entry.metadata().key())
        .collect(Collectors.toSet());
  }

  /** Reads the records in the order of the database, which is faster than in the order of names. */
  private List<VisibleEntry> entries(ListScope scope, List<Name> names) {
    VisibleEntry[] found = new VisibleEntry[names.size()];
    IntStream.range(0, found.length)
        .boxed()
        .sorted(Comparator.comparing(names::get, BY_KEY_HASH))
        .forEach(index -> found[index] = visible(scope, names.get(index)));
    return Arrays.stream(found).filter(Objects::nonNull).toList();
  }

  /**
   * The value of a listed name; null if it has expired, or if deleted keys are listed and this key
   * has a value again.
   */
  private VisibleEntry visible(ListScope scope, Name name) {
    int generation = states.get(name.entry().slot()).generation();
    Optional<StoredRecord> present =
        scope.kind() == ListScope.Kind.KEPT
            ? Optional.empty()
            : view.record(name.entry().slot(), generation, name.hash())
                .filter(record -> !time.hasExpired(record));
    if (!scope.listsKeptValues()) {
      return present
          .map(found -> new VisibleEntry(found.metadata().withKey(name.key()), false))
          .orElse(null);
    }
    KeyHistory history =
        new KeyHistory(
            view, KeyHistory.RowSeeker.of(cursor), name.entry(), generation, name.hash());
    return present.isPresent()
        ? null
        : history
            .newestRestorable(time)
            .map(history::withBytes)
            .map(found -> new VisibleEntry(found.metadata(), found.layer() == Layer.HELD))
            .orElse(null);
  }

  private boolean isTooLong(List<Name> names) {
    return names.size() > limits.entries()
        || (keyBytes > limits.keyBytes() && names.size() > 1)
        || !timer.hasTimeAfter(names.size() - 1);
  }

  /** The names of a page, and one more if there are more. */
  private List<Name> names(ListScope scope, Optional<Key> after) {
    byte[] within = indexRowKey(scope, scope.prefix().getBytes(StandardCharsets.UTF_8));
    List<Name> names = new ArrayList<>();
    byte[] from = after.map(key -> indexRowKey(scope, scope.positionAfter(key))).orElse(within);
    cursor.seek(ORDER.compare(from, within) < 0 ? within : from);
    while (!isTooLong(names) && cursor.nextWithin(within)) {
      Key key = Key.ofUtf8(RowKeys.withoutFamily(cursor.key()));
      NameEntry entry = NameEntry.decode(cursor.value());
      int shown = states.get(entry.slot()).generation();
      boolean isIn =
          scope.listsKeptValues()
              ? Layer.WITH_FORMER_VALUES.stream()
                  .anyMatch(layer -> entry.isIn(layer.generationNumber(shown)))
              : entry.isIn(shown);
      if (states.isVisible(entry.slot(), shown) && isIn) {
        Name name = new Name(key, scope.storedKeyOf(key).hash(), entry, false);
        Optional<Key> beginning = scope.commonPrefixOf(key);
        if (beginning.isEmpty()) {
          add(names, name);
        } else if (visible(scope, name) == null) {
          // The lookup moved this cursor.
          cursor.seek(indexRowKey(scope, Bytes.concat(key.utf8(), new byte[1])));
        } else {
          add(names, new Name(beginning.get(), name.hash(), entry, true));
          cursor.seek(indexRowKey(scope, scope.positionAfter(key)));
        }
      }
    }
    return names;
  }

  private void add(List<Name> names, Name name) {
    names.add(name);
    keyBytes += name.key().utf8().length;
  }

  private byte[] indexRowKey(ListScope scope, byte[] utf8) {
    return switch (scope.kind()) {
      case PRESENT -> RowKeys.nameIndexKey(utf8);
      case KEPT -> RowKeys.formerName(utf8);
      // Until the index of deleted keys is complete, use the index of former values, which includes
      // them.
      case DELETED -> hasIndexes.get() ? RowKeys.deletedName(utf8) : RowKeys.formerName(utf8);
      case UPLOADS -> RowKeys.uploadName(utf8);
      default -> throw new IllegalArgumentException("a list of histories");
    };
  }
}
