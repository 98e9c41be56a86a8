package io.kittenfs.master.membership;

import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.model.history.CheckedTime;
import io.kittenfs.model.history.ClockSkew;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The wall clocks of the workers that are not down. Their median is taken as the correct time, so
 * that a single wrong clock among three or more does no harm. Immutable.
 *
 * @param offsets how far each clock is ahead of this master's monotonic clock, in milliseconds, by
 *     index
 * @param median the median of the offsets; null until those of a majority of the workers are known
 */
public record Clocks(Map<Integer, Long> offsets, Long median) {
  /** Copies the map. */
  public Clocks {
    offsets = Map.copyOf(offsets);
  }

  /**
   * Collects the clocks of the given workers that are not down. The median needs the clocks of a
   * majority of all workers, including those that are down. The reason: when the master's clock
   * jumps, all workers seem to be down, and the first one to report again may have a clock that
   * made the same jump.
   */
  static Clocks of(Collection<MemberFacts> workerCount) {
    Map<Integer, Long> offsets = new HashMap<>();
    for (MemberFacts worker : workerCount) {
      if (worker.state() != MemberState.DOWN) {
        worker.clockOffset().ifPresent(offset -> offsets.put(worker.index(), offset));
      }
    }
    return of(offsets, workerCount.size());
  }

  /**
   * Computes the median of these offsets.
   *
   * @param workerCount the number of workers, whether or not their offsets are known
   */
  static Clocks of(Map<Integer, Long> offsets, int workerCount) {
    return new Clocks(offsets, offsets.size() * 2 > workerCount ? median(offsets) : null);
  }

  private static long median(Map<Integer, Long> offsets) {
    long[] sorted = offsets.values().stream().mapToLong(Long::longValue).sorted().toArray();
    long lower = sorted[(sorted.length - 1) / 2];
    long upper = sorted[sorted.length / 2];
    return lower + (upper - lower) / 2;
  }

  /**
   * Whether at least two clocks, and more than half of the known ones, are near the median. If
   * there are only two clocks and they are far apart, neither is near the median.
   */
  public boolean isAgreed() {
    long near =
        offsets.keySet().stream()
            .flatMap(worker -> skew(worker).stream())
            .filter(skew -> !skew.isFar())
            .count();
    return near > 1 && near * 2 > offsets.size();
  }

  /**
   * Compares the wall clock of this master with the median of the workers' clocks.
   *
   * @param steadyMillis this master's monotonic clock at the same moment
   */
  public CheckedTime checkMasterClock(long wallMillis, long steadyMillis) {
    if (median == null) {
      return CheckedTime.unchecked(wallMillis);
    }
    long theirs = steadyMillis + median;
    return CheckedTime.of(wallMillis, theirs, isAgreed() ? theirs : null);
  }

  /** How far a worker's clock is from the median; empty while unknown. */
  public Optional<ClockSkew> skew(int worker) {
    return median == null
        ? Optional.empty()
        : Optional.ofNullable(offsets.get(worker)).map(offset -> new ClockSkew(offset - median));
  }

  /**
   * Whether a worker's clock is good enough to lead replicated groups; true while its skew is
   * unknown.
   *
   * @param isAlreadyLeader whether it leads one already; a new leader must be closer to the median
   */
  public boolean mayLead(int worker, boolean isAlreadyLeader) {
    return skew(worker).filter(skew -> skew.isTooLargeToLead(!isAlreadyLeader)).isEmpty();
  }
}
