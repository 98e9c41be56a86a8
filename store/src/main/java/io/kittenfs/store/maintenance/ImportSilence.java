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
   * How long the source of a move may send nothing before the import is abandoned. This is longer
   * than a source waits for one step of a move, and longer than a restart or an election takes.
   */
  public static final Duration MAX_SILENCE = Duration.ofMinutes(1);

  private final LongSupplier nanoTime;
  private final Map<Object, SlotArrival> openStreams = new HashMap<>();
  private final Map<SlotArrival, Long> silentSince = new HashMap<>();

  public ImportSilence(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Notes that a stream of records has been opened. While the stream is open, its move does not
   * count as silent, however long that takes.
   */
  public synchronized void opened(Object stream, SlotArrival arrival) {
    openStreams.put(stream, arrival);
    silentSince.remove(arrival);
  }

  /** Notes the end of a stream. Idempotent. */
  public synchronized void closed(Object stream) {
    openStreams.remove(stream);
  }

  /**
   * Returns the imports that have had no stream for {@link #MAX_SILENCE}, counted from the first
   * call that found them without one.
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
        .filter(arrival -> now - silentSince.getOrDefault(arrival, now) >= MAX_SILENCE.toNanos())
        .toList();
  }

  /**
   * Resets the silence timers of all imports. Called when this copy stops leading, because the
   * sources then send their streams to the new leader.
   */
  synchronized void clear() {
    silentSince.clear();
  }
}
