package io.kittenfs.store.blob;

import io.kittenfs.store.value.BlobId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The large values whose files are missing here, up to a limit, in the order in which they will be
 * fetched. Thread-safe.
 */
final class MissingBlobs {
  private final int limit;
  private final Map<BlobId, BlobContent> missing = new LinkedHashMap<>();

  /**
   * @param limit the maximum number of values
   */
  MissingBlobs(int limit) {
    this.limit = limit;
  }

  /** Adds a value at the end, unless it is listed already; returns false when there is no room. */
  synchronized boolean add(BlobContent blob) {
    if (remainingCapacity() == 0 && !missing.containsKey(blob.id())) {
      return false;
    }
    missing.putIfAbsent(blob.id(), blob);
    return true;
  }

  synchronized void remove(BlobId id) {
    missing.remove(id);
  }

  /**
   * Moves a value to the end of the queue after a failed fetch. The value still counts as missing,
   * because the master takes a count of 0 as a sign that another member may be removed from the
   * group.
   */
  synchronized void postpone(BlobContent blob) {
    if (missing.remove(blob.id()) != null) {
      missing.put(blob.id(), blob);
    }
  }

  /** How many more values can be added. */
  synchronized int remainingCapacity() {
    return limit - missing.size();
  }

  synchronized int count() {
    return missing.size();
  }

  synchronized List<BlobContent> all() {
    return List.copyOf(missing.values());
  }
}
