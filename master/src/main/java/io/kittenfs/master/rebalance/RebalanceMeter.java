package io.kittenfs.master.rebalance;

import io.kittenfs.wire.cluster.MoveProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Measures how much a rebalance has moved, and its current speed. Moves from before this master
 * started are not counted. Safe for use by many threads.
 */
public final class RebalanceMeter {
  private static final Duration WINDOW = Duration.ofSeconds(30);
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

  private final Map<Integer, MoveProgress> lastProgressByWorker = new HashMap<>();
  private final Deque<Sample> samples = new ArrayDeque<>();
  private Instant rebalanceStartedAt;
  private long movedKeys;
  private long movedBytes;

  private record Sample(Instant at, int slots, long bytes) {}

  /**
   * The result of a measurement.
   *
   * @param keys how many keys were moved
   * @param bytes how many bytes were moved
   * @param bytesPerSecond the rate over the last 30 seconds
   * @param slotsPerSecond the rate over the last 30 seconds
   */
  public record Reading(long keys, long bytes, double bytesPerSecond, double slotsPerSecond) {}

  /**
   * Takes a sample of the workers' progress. Call this at least once a second.
   *
   * @param startedAt the start of the rebalance, which identifies it; null when there never was one
   * @param movedSlots how many slots it has moved so far
   * @param progressByWorker the progress of each worker, by index
   */
  synchronized void sample(
      Instant startedAt, Instant now, int movedSlots, Map<Integer, MoveProgress> progressByWorker) {
    if (!Objects.equals(startedAt, rebalanceStartedAt)) {
      rebalanceStartedAt = startedAt;
      movedKeys = 0;
      movedBytes = 0;
      samples.clear();
    }
    progressByWorker.forEach(this::addProgress);
    if (samples.isEmpty() || !now.isBefore(samples.getLast().at().plus(SAMPLE_INTERVAL))) {
      samples.add(new Sample(now, movedSlots, movedBytes));
    }
    while (samples.getFirst().at().isBefore(now.minus(WINDOW))) {
      samples.removeFirst();
    }
  }

  private void addProgress(int worker, MoveProgress progress) {
    MoveProgress before = lastProgressByWorker.put(worker, progress);
    if (before == null) {
      return;
    }
    // Counters that fell belong to a new process, which starts at 0.
    boolean restarted =
        progress.movedBytes() < before.movedBytes() || progress.movedKeys() < before.movedKeys();
    movedKeys += progress.movedKeys() - (restarted ? 0 : before.movedKeys());
    movedBytes += progress.movedBytes() - (restarted ? 0 : before.movedBytes());
  }

  /** The result so far. */
  synchronized Reading read() {
    if (samples.size() < 2) {
      return new Reading(movedKeys, movedBytes, 0, 0);
    }
    Sample first = samples.getFirst();
    Sample latest = samples.getLast();
    double seconds = Duration.between(first.at(), latest.at()).toMillis() / 1000.0;
    return new Reading(
        movedKeys,
        movedBytes,
        Math.max(0, latest.bytes() - first.bytes()) / seconds,
        Math.max(0, latest.slots() - first.slots()) / seconds);
  }
}
