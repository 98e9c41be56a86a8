package io.kittenfs.store.maintenance;

import io.kittenfs.model.cluster.SlotArrival;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Finds the moves into a store whose source has stopped sending. A source that fails does not end
 * its imports, and their records would take space and count against quotas forever. Thread-safe.
 */
public final class ImportSilence {
  /**
   * The silence after which an import is abandoned. Longer than a source waits for a step, and than
   * it takes to restart or to elect a leader.
   */
  public static final Duration MAX = Duration.ofMinutes(1);

  private final LongSupplier nanoTime;
  private final Map<Object, SlotArrival> openStreams = new HashMap<>();
  private final Map<SlotArrival, Long> silentSince = new HashMap<>();

  public ImportSilence(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Notes a stream of records. Its move is not silent, however long the stream takes. */
  public synchronized void opened(Object stream, SlotArrival arrival) {
    openStreams.put(stream, arrival);
    silentSince.remove(arrival);
  }

  /** Notes the end of a stream. Idempotent. */
  public synchronized void closed(Object stream) {
    openStreams.remove(stream);
  }

  /**
   * Returns the imports that have had no stream for {@link #MAX}, counted from the first call that
   * found them without one.
   *
   * @param importing all imports of the store
   */
  synchronized List<SlotArrival> overdue(List<SlotArrival> importing) {
    long now = nanoTime.getAsLong();
    silentSince.keySet().retainAll(importing);
    importing.stream()
        .filter(arrival -> !openStreams.containsValue(arrival))
        .forEach(arrival -> silentSince.putIfAbsent(arrival, now));
    return importing.stream()
        .filter(arrival -> now - silentSince.getOrDefault(arrival, now) >= MAX.toNanos())
        .toList();
  }

  /** Forgets all silence, because the streams go to another leader from now on. */
  synchronized void clear() {
    silentSince.clear();
  }
}
