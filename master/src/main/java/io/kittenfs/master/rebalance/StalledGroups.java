package io.kittenfs.master.rebalance;

import io.kittenfs.model.cluster.Group;
import io.kittenfs.wire.cluster.GroupOrder;
import io.kittenfs.wire.cluster.GroupReport;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Orders an election in a group whose change of members does not finish, although all members are
 * up to date. An election helps in two ways. The new leader starts without its predecessor's state
 * about changes and hand-overs. And its first log entry lists the members, which corrects any
 * member that missed a change. Safe for use by many threads.
 */
public final class StalledGroups {
  /**
   * How long a change of members may stall before an election is ordered. A normal change takes a
   * few heartbeats, and a failed hand-over is repeated after ten seconds; this leaves time for
   * both.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static final Logger LOGGER = LoggerFactory.getLogger(StalledGroups.class);

  private final InstantSource clock;

  /** The stalls, by the id of the group. */
  private final Map<Integer, Stall> stalls = new ConcurrentHashMap<>();

  /**
   * The state of a group with an unfinished change of members, and the time at which this state was
   * first seen with all members up to date.
   */
  private record Stall(Group.Leader led, long configuration, Group.Change change, Instant since) {
    static Stall of(Group group, Instant since) {
      return new Stall(group.led(), group.configuration(), group.change(), since);
    }

    boolean isOf(Group group) {
      return equals(of(group, since));
    }
  }

  /** Measures with this clock how long groups make no progress. */
  public StalledGroups(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * The order to hold an election, if one is due. Called for each heartbeat of the group's leader.
   *
   * @param group a group with a known leader
   * @param reports returns the last report of a worker on its copy; empty when the worker is not up
   */
  public Optional<GroupOrder> electionOrderIfDue(
      Group group, IntFunction<Optional<GroupReport>> reports) {
    if (isSettled(group, reports)) {
      stalls.remove(group.id());
      return Optional.empty();
    }
    if (isWaitingForACopy(group, reports)) {
      return Optional.empty();
    }
    Instant now = clock.instant();
    Stall stall =
        stalls.merge(
            group.id(), Stall.of(group, now), (known, next) -> known.isOf(group) ? known : next);
    if (now.isBefore(stall.since().plus(TIMEOUT))) {
      return Optional.empty();
    }
    stalls.remove(group.id());
    LOGGER.warn(
        "Disk set {} holds an election, because a change of its members has stalled"
            + " for {} s. Planned: {}. Known: {}. Reported: {}",
        group.id(),
        TIMEOUT.toSeconds(),
        group.change(),
        group.voterConfiguration(),
        group.members().stream()
            .map(worker -> reports.apply(worker).map(GroupReport::agreed))
            .toList());
    return Optional.of(
        GroupOrder.ofMembers(group.withChange(null)).withTerm(group.led().term() + 1));
  }

  /** Whether no change is planned, and all members report the last one. */
  private static boolean isSettled(Group group, IntFunction<Optional<GroupReport>> reports) {
    return group.change() == null
        && group.members().stream()
            .flatMap(worker -> reports.apply(worker).stream())
            .allMatch(report -> report.hasMembersOf(group));
  }

  /**
   * Whether a worker that will be a member after the change is unavailable, lags behind, or lacks
   * large values. An election would not help then.
   */
  private static boolean isWaitingForACopy(
      Group group, IntFunction<Optional<GroupReport>> reports) {
    Optional<GroupReport> leader = reports.apply(group.led().worker());
    return !group.votersAfterChange().stream()
            .allMatch(peer -> LeaderPlacement.isUpToDate(reports.apply(peer.worker()), leader))
        || group.joining().stream()
            .anyMatch(
                peer -> reports.apply(peer.worker()).filter(GroupReport::takesPart).isEmpty());
  }
}
