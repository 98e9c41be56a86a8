package io.kittenfs.store;

import com.google.common.collect.Lists;
import com.google.common.primitives.Bytes;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.store.HistoryDescription.DescribedEntry;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.Formats;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.NameEntry;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.SlotStates;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.runtime.PageTimer;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.ListingPage;
import io.kittenfs.wire.VersionDetails;
import io.kittenfs.wire.VersionsOfKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Lists the histories of keys through one cursor. It merges the index of present values with that
 * of former ones. For a single page.
 */
final class HistoryLister {
  private final Cursor cursor;
  private final StoreView view;
  private final StoreView rules;
  private final SlotStates states;
  private final ExpiryTime time;
  private final ListScope scope;
  private final Set<Layer> layers;
  private final NameIndexReader presentNames = new NameIndexReader(RowKeys::nameIndexKey);
  private final NameIndexReader formerNames = new NameIndexReader(RowKeys::formerName);

  private record IndexedKey(Key key, NameEntry entry) {}

  HistoryLister(Cursor cursor, SlotStates states, long nowMillis, ListScope scope) {
    this.cursor = cursor;
    this.view = new StoreView(cursor::get);
    this.rules = new StoreView(readingOnce(cursor));
    this.states = states;
    this.time = view.expiryTime(nowMillis);
    this.scope = scope;
    this.layers =
        scope.kind() == ListScope.Kind.VERSIONS ? KeyHistory.VERSION_LAYERS : KeyHistory.ALL_LAYERS;
  }

  /** For the few rows that all entries of a bucket need. */
  private static UnaryOperator<byte[]> readingOnce(Cursor cursor) {
    Map<ByteBuffer, Optional<byte[]>> rows = new HashMap<>();
    return row ->
        rows.computeIfAbsent(ByteBuffer.wrap(row), _ -> Optional.ofNullable(cursor.get(row)))
            .orElse(null);
  }

  /** The last key may lack its older entries. A page that runs out of time may show no key. */
  ListingPage page(Optional<Key> after, PageLimits limits, PageTimer timer) {
    List<ListedKey> page = new ArrayList<>();
    int room = limits.entries();
    long bytesLeft = limits.keyBytes();
    Optional<Key> last = after;
    byte[] from = after.map(scope::positionAfter).orElseGet(() -> new byte[0]);
    int read = 0;
    while (true) {
      Optional<Key> key = firstKeyFrom(from);
      if (key.isEmpty()) {
        return new ListingPage(page, null, states.owned());
      }
      // A page that ended within a folder that it has not shown would skip the rest of it.
      boolean mayEnd = last.isPresent() && Arrays.equals(from, scope.positionAfter(last.get()));
      if (read > 0 && mayEnd && (room <= 0 || bytesLeft <= 0 || !timer.hasTimeAfter(read))) {
        return new ListingPage(page, last.orElseThrow().text(), states.owned());
      }

      Optional<Key> folder = scope.commonPrefixOf(key.get());
      int most =
          folder.isPresent()
              ? 1
              : (int) Math.max(1, Math.min(room, bytesLeft / key.get().utf8().length));
      Iterator<DescribedEntry> unread = entries(key.get()).iterator();
      List<DescribedEntry> entries = new ArrayList<>();
      while (entries.size() < most
          && (entries.isEmpty() || timer.hasTimeAfter(read + entries.size()))
          && unread.hasNext()) {
        entries.add(unread.next());
      }
      read += Math.max(1, entries.size());
      if (entries.isEmpty() && folder.isPresent()) {
        from = Bytes.concat(key.get().utf8(), new byte[1]);
        continue;
      }
      last = folder.or(() -> key);
      from = scope.positionAfter(last.orElseThrow());
      int shown = entries.size();
      if (shown > 0) {
        page.add(
            folder
                .map(ListedKey::ofPrefix)
                .orElseGet(() -> listed(key.get(), entries, unread.hasNext())));
      }
      room -= shown;
      bytesLeft -= (long) shown * last.orElseThrow().utf8().length;
    }
  }

  private ListedKey listed(Key key, List<DescribedEntry> entries, boolean hasMore) {
    Map<String, VersionDetails> details = null;
    if (scope.kind() == ListScope.Kind.HISTORY || scope.kind() == ListScope.Kind.FORMER) {
      details = new TreeMap<>();
      for (DescribedEntry each : entries) {
        details.put(each.entry().version(), each.details().get());
      }
      details.values().removeIf(VersionDetails.NONE::equals);
    }
    return new VersionsOfKey(
            key.text(), Lists.transform(entries, DescribedEntry::entry), hasMore, details)
        .toListedKey();
  }

  /** The first key at or after {@code from} that may have an entry in the listed layers. */
  private Optional<Key> firstKeyFrom(byte[] from) {
    Optional<Key> ofFormer = formerNames.first(from).map(IndexedKey::key);
    Optional<Key> ofPresent =
        scope.kind() == ListScope.Kind.FORMER
            ? Optional.empty()
            : presentNames.first(from).map(IndexedKey::key);
    return Stream.concat(ofFormer.stream(), ofPresent.stream()).min(Key::compareTo);
  }

  private Stream<DescribedEntry> entries(Key key) {
    NameEntry name =
        formerNames
            .currentName
            .filter(it -> it.key().equals(key))
            .or(() -> presentNames.currentName)
            .orElseThrow()
            .entry();
    KeyHistory history =
        new KeyHistory(
            view,
            KeyHistory.RowSeeker.of(cursor),
            name,
            states.get(name.slot()).generation(),
            key.hash());
    HistoryDescription description =
        new HistoryDescription(history, time, () -> rules.versioning(key));
    return scope.isAtOneTime()
        ? description.entryJustBefore(scope.before()).stream()
            .map(entry -> new DescribedEntry(entry, () -> VersionDetails.NONE))
        : description.entriesBelow(scope.before(), layers);
  }

  /**
   * Reads one index of names. It seeks again only after the listing has passed its current name.
   */
  private final class NameIndexReader {
    private final UnaryOperator<byte[]> rowOf;
    private Optional<IndexedKey> currentName = Optional.empty();
    private boolean hasEnded;

    NameIndexReader(UnaryOperator<byte[]> rowOf) {
      this.rowOf = rowOf;
    }

    Optional<IndexedKey> first(byte[] from) {
      if (!hasEnded
          && currentName
              .filter(name -> Arrays.compareUnsigned(name.key().utf8(), from) >= 0)
              .isEmpty()) {
        currentName = seek(from);
        hasEnded = currentName.isEmpty();
      }
      return currentName;
    }

    private Optional<IndexedKey> seek(byte[] from) {
      byte[] prefix = scope.prefix().getBytes(StandardCharsets.UTF_8);
      byte[] within = rowOf.apply(prefix);
      cursor.seek(Arrays.compareUnsigned(from, prefix) < 0 ? within : rowOf.apply(from));
      while (cursor.nextWithin(within)
          && (!scope.isForOneKey() || cursor.key().length == within.length)) {
        NameEntry entry = Formats.decode(cursor.value(), NameEntry::decode);
        int shown = states.get(entry.slot()).generation();
        if (states.isVisible(entry.slot(), shown)
            && layers.stream().anyMatch(layer -> entry.isIn(layer.generationNumber(shown)))) {
          return Optional.of(
              new IndexedKey(Key.ofUtf8(RowKeys.withoutFamily(cursor.key())), entry));
        }
      }
      return Optional.empty();
    }
  }
}
