package io.kittenfs.store.database;

import io.kittenfs.leveldb.Cursor;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.SlotStates;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Caches the states of all slots as a cursor sees them. The states are read again only after one
 * has changed, so that a listing of keys need not read a thousand slot rows first. Thread-safe.
 */
public final class SlotStatesCache {

  private final int slotCount;
  private volatile Optional<CachedStates> last = Optional.empty();

  private record CachedStates(long version, SlotStates states) {}

  /** For a store with this many slots. */
  public SlotStatesCache(int slotCount) {
    this.slotCount = slotCount;
  }

  /**
   * Returns the states of all slots as this cursor sees them: from the cache if no slot has
   * changed, otherwise from {@link SlotStates#read}.
   */
  public SlotStates of(Cursor cursor) {
    OptionalLong version = cursor.versionOf(RowKeys.slots()[0]);
    Optional<CachedStates> known = last.filter(it -> version.equals(OptionalLong.of(it.version())));
    if (known.isPresent()) {
      return known.get().states();
    }
    SlotStates states = SlotStates.read(cursor, slotCount);
    // Cache only once the format row exists: it is set once, and decides the state of a slot
    // without a row.
    if (version.isPresent() && cursor.get(RowKeys.format()) != null) {
      last = Optional.of(new CachedStates(version.getAsLong(), states));
    }
    return states;
  }
}
