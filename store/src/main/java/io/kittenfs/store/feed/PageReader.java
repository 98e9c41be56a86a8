package io.kittenfs.store.feed;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.model.Key;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.store.database.SlotStatesCache;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.SlotStates;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.runtime.PageTimer;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.feed.FeedCursor;
import io.kittenfs.wire.feed.FeedPage;
import io.kittenfs.wire.feed.FeedPosition;
import io.kittenfs.wire.feed.FeedRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Reads one page of the feed. The page has the recent changes, which are in memory, and then one
 * step of a scan over all key names for slots with a backlog, that is, with unread changes that are
 * no longer in memory. For a single use.
 */
final class PageReader {
  /**
   * Limits the number of scans for older changes that one consumer has in progress, because each
   * scan stores a key in the consumer's cursor.
   */
  private static final int MAX_WALKS = 4;

  private final Database database;
  private final SlotStatesCache slotStates;
  private final RecentChanges recent;
  private final FeedRequest request;
  private final PageTimer timer;
  private final FeedPosition[] positions;
  private final SlotState[] states = new SlotState[SlotTable.SLOTS];
  private final BitSet servedSlots = new BitSet();
  private final long newestVersion;
  private boolean hasClosedDeletion;

  PageReader(
      Database database,
      SlotStatesCache slotStates,
      RecentChanges recent,
      FeedRequest request,
      PageTimer timer) {
    this.slotStates = slotStates;
    this.database = database;
    this.recent = recent;
    this.request = request;
    this.timer = timer;
    this.positions = request.cursor().slots().toArray(FeedPosition[]::new);
    // The newest version and the states of the slots must be from the same moment. If a slot
    // moves, its next owner only guarantees versions above the one at which the slot was released,
    // so a cursor with a later version could skip changes.
    StoreView now = new StoreView(database.residentRows()::get);
    this.newestVersion = now.lastVersion().version();
    for (int slot = 0; slot < states.length; slot++) {
      states[slot] = now.slot(slot);
      boolean lacksHorizon =
          request.durable() && positions[slot].isNew() && states[slot].horizon() == 0;
      servedSlots.set(slot, states[slot].role().isOwner() && !lacksHorizon);
      if (servedSlots.get(slot) && positions[slot].isNew()) {
        positions[slot] = positions[slot].withVersion(newestVersion);
      }
    }
  }

  FeedPage read() {
    if (servedSlots.stream().anyMatch(slot -> hasLostChanges(slot, states[slot]))) {
      return FeedPage.ofExpiredCursor(request.cursor());
    }
    List<ListedKey> changes = new ArrayList<>(readRecent());
    BitSet behind = slots(slot -> positions[slot].hasBacklog());
    if (!behind.isEmpty()) {
      if (!request.durable()) {
        return FeedPage.ofExpiredCursor(request.cursor());
      }
      String after =
          behind.stream()
              .mapToObj(slot -> positions[slot].after())
              .max(Comparator.naturalOrder())
              .orElseThrow();
      if (after.isEmpty()
          && Stream.of(positions).map(FeedPosition::after).distinct().count() > MAX_WALKS) {
        servedSlots.andNot(behind);
      } else {
        changes.addAll(
            walk(slots(slot -> behind.get(slot) && positions[slot].after().equals(after)), after));
      }
    }
    if (hasClosedDeletion) {
      return FeedPage.ofExpiredCursor(request.cursor());
    }
    return new FeedPage(
        changes,
        new FeedCursor(List.of(positions)),
        SlotRange.joined(
            servedSlots.stream().mapToObj(slot -> new SlotRange(slot, slot, 0)).toList()),
        servedSlots.stream()
            .anyMatch(
                slot -> positions[slot].hasBacklog() || positions[slot].version() < newestVersion),
        false);
  }

  private List<ListedKey> entriesOf(ChangedKeys changes) {
    hasClosedDeletion |= changes.hasClosedDeletion();
    return changes.all();
  }

  private BitSet slots(IntPredicate condition) {
    return servedSlots.stream().filter(condition).collect(BitSet::new, BitSet::set, BitSet::or);
  }

  /**
   * Whether changes that the consumer needs are lost. That is so if the consumer's position is
   * newer than the store. For a durable feed it is also so if the slot has no horizon (the version
   * above which all its deletions are recorded), or the consumer's position is below the horizon.
   */
  private boolean hasLostChanges(int slot, SlotState state) {
    return positions[slot].version() > newestVersion
        || (request.durable()
            && (state.horizon() == 0 || positions[slot].oldestNeededVersion() < state.horizon()));
  }

  private List<ListedKey> readRecent() {
    long oldest =
        servedSlots.stream()
            .mapToLong(slot -> positions[slot].version())
            .min()
            .orElse(newestVersion);
    RecentChanges.LatestEntries tail =
        recent.between(RecentChanges.Entry::version, oldest, newestVersion);
    BitSet covered =
        slots(slot -> positions[slot].version() >= Math.min(newestVersion, tail.lost().version()));
    List<RecentChanges.Entry> unseen =
        tail.entries().stream()
            .filter(entry -> entry.version() > positions[entry.slot()].version())
            .toList();
    unseen.stream()
        .filter(RecentChanges.Entry::isArrival)
        .forEach(entry -> covered.clear(entry.slot()));

    ChangedKeys changes = new ChangedKeys(request, timer);
    long reached =
        collect(
            unseen.stream()
                .filter(entry -> !entry.isArrival() && covered.get(entry.slot()))
                .toList(),
            changes);
    servedSlots.stream()
        .forEach(slot -> {
          FeedPosition before = positions[slot];
          if (covered.get(slot)) {
            positions[slot] = before.withVersion(Math.max(before.version(), reached));
          } else if (!before.hasBacklog()) {
            positions[slot] = new FeedPosition(newestVersion, before.version(), "");
          }
        });
    return entriesOf(changes);
  }

  /**
   * Adds entries until the page is full, and returns the version up to which all changes are in the
   * page. Entries with the same version are never split.
   */
  private long collect(List<RecentChanges.Entry> entries, ChangedKeys changes) {
    StoreView live = new StoreView(database::get);
    long last = 0;
    for (RecentChanges.Entry entry : entries) {
      if (changes.isFull() && entry.version() > last) {
        return last;
      }
      last = entry.version();
      if (new String(entry.key(), StandardCharsets.UTF_8).startsWith(request.prefix())) {
        Key key = Key.ofUtf8(entry.key());
        if (!changes.has(key)) {
          changes.add(
              live,
              states[entry.slot()].generation(),
              key,
              positions[entry.slot()].version(),
              true);
          requireUnchanged(entry.slot(), live.slot(entry.slot()));
        }
      }
    }
    return newestVersion;
  }

  private void requireUnchanged(int slot, SlotState currentState) {
    if (!currentState.role().isOwner()
        || !currentState.hasSameEpochAndGeneration(states[slot])
        || hasLostChanges(slot, currentState)) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE, "Part " + slot + " changed while it was read. Try again.");
    }
  }

  private List<ListedKey> walk(BitSet slots, String afterKey) {
    ChangedKeys changes = new ChangedKeys(request, timer);
    try (Cursor cursor = database.cursor()) {
      SlotStates then = slotStates.of(cursor);
      slots.stream().forEach(slot -> requireUnchanged(slot, then.get(slot)));
      StoreView view = new StoreView(cursor::get);
      Optional<Key> last =
          new NameWalk(cursor, request.prefix())
              .step(
                  afterKey,
                  (key, slot) -> {
                    if (slots.get(slot)) {
                      changes.add(
                          view, states[slot].generation(), key, positions[slot].backlog(), false);
                    }
                    return !changes.isFull();
                  });
      slots.stream()
          .forEach(slot -> {
            FeedPosition before = positions[slot];
            positions[slot] =
                last.map(key -> new FeedPosition(before.version(), before.backlog(), key.text()))
                    .orElse(FeedPosition.at(before.version()));
          });
    }
    return entriesOf(changes);
  }
}
