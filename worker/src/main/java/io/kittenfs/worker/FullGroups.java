package io.kittenfs.worker;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The groups in which no majority has room, as the master last reported. Their leaders refuse
 * writes. Otherwise a leader with room would fill the other members until they close their copies,
 * and then no key could be deleted. Thread-safe.
 */
final class FullGroups {
  /**
   * A report expires after this time, because without a master nobody would report that there is
   * room again.
   */
  private static final Duration REPORT_LIFETIME = Duration.ofSeconds(10);

  private final LongSupplier nanoTime;
  private volatile Report lastReport = new Report(List.of(), 0);

  private record Report(List<Integer> groups, long atNanos) {}

  FullGroups(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  void set(List<Integer> groups) {
    lastReport = new Report(groups, nanoTime.getAsLong());
  }

  boolean contains(int group) {
    Report report = lastReport;
    return report.groups().contains(group)
        && nanoTime.getAsLong() - report.atNanos() < REPORT_LIFETIME.toNanos();
  }
}
