package io.kittenfs.store.database;

import io.kittenfs.store.record.RowKeys;
import java.util.OptionalLong;

/**
 * Counts the slots that a store owns. The count is cached until a slot changes, so it is cheap
 * enough to request for each write. Thread-safe.
 */
public final class OwnedSlots {
  private final SlotReader reader;
  private volatile CachedCount cachedCount = new CachedCount(OptionalLong.empty(), 0);

  /**
   * A cached number of owned slots, with the version that the slots' rows had when they were
   * counted.
   */
  private record CachedCount(OptionalLong version, int slots) {}

  public OwnedSlots(SlotReader reader) {
    this.reader = reader;
  }

  public int count() {
    OptionalLong version = reader.database().versionOf(RowKeys.slots()[0]);
    CachedCount known = cachedCount;
    if (version.isEmpty() || !version.equals(known.version())) {
      known =
          new CachedCount(
              version,
              reader.overview().owned().stream()
                  .mapToInt(range -> range.to() - range.from() + 1)
                  .sum());
      cachedCount = known;
    }
    return known.slots();
  }
}
