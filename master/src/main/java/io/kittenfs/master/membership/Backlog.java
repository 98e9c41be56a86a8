package io.kittenfs.master.membership;

import io.kittenfs.wire.cluster.GroupReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What the copy of a group on one worker lacks: entries of the log, or the files of large values,
 * which travel outside the log. Immutable.
 *
 * @param files how many files the copy lacks; 0 if it lacks only entries, or has not reported
 * @param countsFrom the time from which the copy is reported as incomplete. For a copy that was
 *     complete before, this is a few seconds after it fell behind, because it lacks only recent
 *     writes. Any other copy may lack old writes and is reported at once.
 * @param mostFiles the most files that it has lacked, from which its progress is measured
 * @param mostFilesAt when it last lacked that many
 */
public record Backlog(long files, Instant countsFrom, long mostFiles, Instant mostFilesAt) {
  /**
   * How long a complete copy may fall behind before it is reported as incomplete. This is longer
   * than a healthy member takes to receive a write.
   */
  public static final Duration TOLERATED_DELAY = Duration.ofSeconds(5);

  /**
   * The backlog after a heartbeat; empty if the copy is complete.
   *
   * @param previousBacklog the backlog after the previous heartbeat, if there was one
   * @param wasComplete whether the previous heartbeat was recent, and had a complete copy
   * @param leader the last report of the group's leader, if it has one
   */
  static Optional<Backlog> afterHeartbeat(
      Optional<Backlog> previousBacklog,
      boolean wasComplete,
      Optional<GroupReport> copy,
      Optional<GroupReport> leader,
      Instant now) {
    long files = copy.map(GroupReport::missingBlobs).orElse(0L);
    if (files == 0 && copy.filter(own -> hasAllEntries(own, leader, wasComplete)).isPresent()) {
      return Optional.empty();
    }
    Instant countsFrom =
        previousBacklog
            .map(Backlog::countsFrom)
            .orElse(wasComplete ? now.plus(TOLERATED_DELAY) : now);
    return Optional.of(
        previousBacklog
            .filter(earlier -> earlier.mostFiles > files)
            .map(earlier -> new Backlog(files, countsFrom, earlier.mostFiles, earlier.mostFilesAt))
            .orElse(new Backlog(files, countsFrom, files, now)));
  }

  /**
   * Whether a copy has applied all log entries that the leader has reported. While the group has no
   * leader nothing is written, so the copy is as complete as it was before.
   */
  private static boolean hasAllEntries(
      GroupReport copy, Optional<GroupReport> leader, boolean wasComplete) {
    return !copy.renewing()
        && (copy.leads() || leader.map(it -> copy.applied() >= it.applied()).orElse(wasComplete));
  }

  /**
   * How long the missing files will take to arrive at the rate so far; empty until the first has
   * arrived.
   */
  Optional<Duration> timeLeft(Instant now) {
    return mostFiles == files
        ? Optional.empty()
        : Optional.of(
            Duration.between(mostFilesAt, now)
                .abs()
                .multipliedBy(files)
                .dividedBy(mostFiles - files));
  }
}
