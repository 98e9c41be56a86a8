package io.kittenfs.master.events;

import io.kittenfs.model.history.EarlyRemovals;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides when to write an event about the deleted or replaced values that one worker has erased
 * early to make room. Each event has the worker's totals, so it is also true for a master that has
 * just started. Not thread-safe.
 */
final class EarlyRemovalEvents {
  /**
   * The least time between events. On a disk that stays full, values are erased all the time, and
   * their events would displace all others.
   */
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  // The totals that were last seen and last reported; null until there are any.
  private EarlyRemovals lastSeenTotals;
  private EarlyRemovals lastReportedTotals;

  private Instant reportedAt = Instant.EPOCH;

  /**
   * The totals to report now.
   *
   * @param totals from the worker's last heartbeat; null if the worker has erased nothing early
   */
  List<EarlyRemovals> totalsToReport(EarlyRemovals totals, Instant now) {
    List<EarlyRemovals> due = new ArrayList<>();
    boolean hasRestarted =
        lastSeenTotals != null
            && (totals == null || !totals.first().equals(lastSeenTotals.first()));
    if (hasRestarted && !lastSeenTotals.equals(lastReportedTotals)) {
      due.add(lastSeenTotals);
    }
    lastSeenTotals = totals;
    if (totals != null
        && !totals.equals(lastReportedTotals)
        && Duration.between(reportedAt, now).abs().compareTo(INTERVAL) >= 0) {
      due.add(totals);
      lastReportedTotals = totals;
      reportedAt = now;
    }
    return due;
  }
}
