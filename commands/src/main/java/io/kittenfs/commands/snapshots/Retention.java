package io.kittenfs.commands.snapshots;

import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Which of the server's snapshots stay: the last of each of the last days and months that have one,
 * and all of the last 24 hours. It counts snapshots and not time, so a server that was off for a
 * year loses no more of them than after one day. A snapshot that was made during a {@link Stop} may
 * be a bad one, so it takes the place of none without a stop.
 *
 * @param daily at least 1
 */
public record Retention(int daily, int monthly) {
  private static final Duration RECENT = Duration.ofDays(1);

  /**
   * The snapshots that are due.
   *
   * @param snapshots the oldest first
   */
  List<BackupSnapshot> dueAmong(List<BackupSnapshot> snapshots) {
    Set<BackupSnapshot> dueAmongTrusted =
        Set.copyOf(surplusOf(snapshots.stream().filter(it -> it.stop().isEmpty()).toList()));
    return surplusOf(snapshots).stream()
        .filter(it -> it.stop().isPresent() || dueAmongTrusted.contains(it))
        .toList();
  }

  private List<BackupSnapshot> surplusOf(List<BackupSnapshot> snapshots) {
    Set<LocalDate> days = new HashSet<>();
    Set<YearMonth> months = new HashSet<>();
    List<BackupSnapshot> due = new ArrayList<>();
    for (BackupSnapshot snapshot : snapshots.reversed()) {
      LocalDate day = snapshot.day();
      boolean stays =
          Duration.between(snapshot.time(), snapshots.getLast().time()).abs().compareTo(RECENT) < 0;
      if (snapshot.isBackup() && snapshot.facts().isComplete()) {
        stays |= days.size() < daily && days.add(day);
        stays |= months.size() < monthly && months.add(YearMonth.from(day));
      } else {
        // It takes the place of no complete one, and stays as long as the daily ones around it.
        stays |= days.size() < daily;
      }
      if (!stays) {
        due.addFirst(snapshot);
      }
    }
    return due;
  }
}
