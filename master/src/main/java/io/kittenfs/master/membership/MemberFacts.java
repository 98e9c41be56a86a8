package io.kittenfs.master.membership;

import io.kittenfs.master.registry.SavedFigures;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.model.history.ClockSkew;
import io.kittenfs.tls.CertificateEnd;
import io.kittenfs.wire.cluster.DiskLoad;
import io.kittenfs.wire.cluster.DiskReport;
import io.kittenfs.wire.cluster.GroupReport;
import io.kittenfs.wire.cluster.Heartbeat;
import io.kittenfs.wire.cluster.MoveProgress;
import io.kittenfs.wire.cluster.Reach;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * The state of a worker at one time, as the master knows it. Immutable.
 *
 * @param member its identity and address
 * @param state up, suspect or down
 * @param last its last heartbeat to this master; null before the first
 * @param lastKnown its last known figures, also from before this master started. Their time is null
 *     if it never reported
 * @param started when this master started
 */
public record MemberFacts(
    Member member,
    MemberState state,
    Liveness.LastReport last,
    SavedFigures lastKnown,
    Instant started) {
  private static final Duration RECENTLY_FULL_WINDOW = Duration.ofSeconds(30);

  /**
   * The time that workers need to notice that another worker is back. Until it has passed, their
   * reports of failed calls are ignored.
   */
  private static final Duration TIME_TO_NOTICE_RETURN = Duration.ofSeconds(3);

  /** Whether the worker has not reported to this master yet and still has time to do so. */
  public boolean isPending() {
    return last == null && state != MemberState.DOWN;
  }

  /**
   * Whether the worker is not down and its store of cluster keys is open, so that its solo group
   * can take slots.
   */
  public boolean takesSlots() {
    return last != null && last.slots() != null && state != MemberState.DOWN;
  }

  /** The progress of the worker's moves; empty when it has no orders, or is down. */
  public Optional<MoveProgress> moves() {
    return state == MemberState.DOWN ? Optional.empty() : fromLastHeartbeat(Heartbeat::moves);
  }

  private <T> Optional<T> fromLastHeartbeat(Function<Heartbeat, T> field) {
    return Optional.ofNullable(last).map(Liveness.LastReport::heartbeat).map(field);
  }

  /** The worker's last report on its copy of this replicated group; empty before the first. */
  public Optional<GroupReport> reportOf(int group) {
    return fromLastHeartbeat(Heartbeat::groups).stream()
        .flatMap(List::stream)
        .filter(report -> report.group() == group)
        .findAny();
  }

  /**
   * The worker's last report on its copy of this replicated group. Unlike {@link #reportOf}, the
   * result is empty when the worker is not up.
   */
  public Optional<GroupReport> reportIfUp(int group) {
    return state == MemberState.UP ? reportOf(group) : Optional.empty();
  }

  /** The id under which the worker votes in replicated groups; empty when it cannot vote. */
  public Optional<PeerId> peerId() {
    return member.voting().map(Member.Vote::peer);
  }

  /** Whether the worker is up and its copy of this replicated group takes part in replication. */
  public boolean takesPartIn(int group) {
    return reportIfUp(group).filter(GroupReport::takesPart).isPresent();
  }

  /**
   * Since when the worker's copy of this replicated group does not take part; empty while the copy
   * takes part, or is being replaced with the leader's.
   */
  public Optional<Instant> awaySince(int group) {
    return Optional.ofNullable(last)
        .map(known -> known.absences().get(group))
        .filter(ReplicaAbsence::isOngoing)
        .map(ReplicaAbsence::since);
  }

  /**
   * What the worker's copy of this replicated group lacks, unless that is only the most recent
   * writes.
   */
  public Optional<Backlog> backlogOf(int group) {
    return Optional.ofNullable(last)
        .map(known -> known.backlogs().get(group))
        .filter(backlog -> !last.figures().lastSeen().isBefore(backlog.countsFrom()));
  }

  /** How long the worker will take to fetch the files of a backlog; empty while that is unknown. */
  public Optional<Duration> timeToCatchUp(Backlog backlog) {
    return backlog.timeLeft(last.figures().lastSeen());
  }

  /** Whether the worker's copy of this replicated group has failed for good, or does not exist. */
  public boolean lacksCopyOf(int group) {
    return reportOf(group).map(GroupReport::failed).orElse(true);
  }

  /**
   * Whether the worker's copy of this group had changes that the group lacks, by its last report.
   */
  public boolean hasDivergedFrom(Group group) {
    return reportOf(group.id()).filter(copy -> copy.isOf(group) && copy.hasDiverged()).isPresent();
  }

  /**
   * Whether the worker is not down and reports the slots of this group, which is its solo group or
   * a replicated one.
   */
  public boolean reportsSlotsOf(int group) {
    return group == index()
        ? takesSlots()
        : state != MemberState.DOWN && reportOf(group).filter(GroupReport::leads).isPresent();
  }

  /** Whether the worker has sent no heartbeat to this master. */
  public boolean hasNeverReported() {
    return last == null;
  }

  public int index() {
    return member.index();
  }

  /**
   * Whether slots may be moving from the worker to a group, by its last report. A worker without a
   * report may be sending to any group.
   */
  public boolean maySendSlotsTo(int group) {
    return last == null
        || last.slots() == null
        || Stream.concat(
                Stream.of(last.slots()),
                last.heartbeat().groups().stream()
                    .filter(GroupReport::leads)
                    .map(GroupReport::slots))
            .anyMatch(report -> report.sendingTo().contains(group));
  }

  /**
   * Since when the worker has sent no heartbeat to this master, at the earliest since this master
   * started. Empty when it is not down.
   */
  public Optional<Instant> silentSince() {
    return state == MemberState.DOWN
        ? Optional.of(last == null ? started : last.figures().lastSeen())
        : Optional.empty();
  }

  /**
   * The time of the worker's last heartbeat, or the start of this master if there never was one.
   * Empty when the worker is not down.
   */
  public Optional<Instant> downSince() {
    return state == MemberState.DOWN ? Optional.of(upSinceOrLastSeen()) : Optional.empty();
  }

  /**
   * Since when the worker is up or, if it is not up, the time of its last heartbeat. For a worker
   * that never reported, the start of this master.
   */
  private Instant upSinceOrLastSeen() {
    if (state == MemberState.UP) {
      return last.upSince();
    }
    return lastKnown.lastSeen() == null ? started : lastKnown.lastSeen();
  }

  /** The last reported state of the worker's disk; null when none was reported. */
  public DiskReport disk() {
    return fromLastHeartbeat(Heartbeat::disk).orElse(null);
  }

  /** How loaded the worker's disk is; empty before its first report. */
  public Optional<DiskLoad> load() {
    return fromLastHeartbeat(Heartbeat::disk).map(DiskReport::load);
  }

  /** Whether the worker refuses writes for lack of space. */
  public boolean isFull() {
    return fromLastHeartbeat(Heartbeat::disk).filter(DiskReport::full).isPresent();
  }

  /**
   * Whether the worker refuses writes for lack of space, or did in the last 30 seconds. Compactions
   * make a disk cross the limit back and forth, and leaders must not change each time.
   */
  public boolean wasRecentlyFull() {
    return last != null
        && last.fullAt().isAfter(last.figures().lastSeen().minus(RECENTLY_FULL_WINDOW));
  }

  /**
   * Whether a group cannot reach a majority for a write without a member whose disk is full. Only
   * members that are up and take part in replication are counted.
   */
  public static boolean noMajorityHasRoom(Group group, IntFunction<Optional<MemberFacts>> workers) {
    List<MemberFacts> active =
        group.members().stream()
            .flatMap(member -> workers.apply(member).stream())
            .filter(
                member -> member.reportIfUp(group.id()).filter(GroupReport::takesPart).isPresent())
            .toList();
    long full = active.stream().filter(MemberFacts::isFull).count();
    return full > 0 && 2 * (active.size() - full) <= group.members().size();
  }

  /** Whether this worker is up, and has just had an answer from the worker with the given index. */
  public boolean reaches(int worker) {
    return isUpAndListsInReachReport(Reach::answering, worker);
  }

  /**
   * Whether this worker cannot call another worker, although both have been up for some seconds.
   */
  public boolean cannotCall(MemberFacts other) {
    return isUpAndListsInReachReport(Reach::silent, other.index())
        && other.state == MemberState.UP
        && Stream.of(last.returnedAt(), other.last.returnedAt())
            .allMatch(up -> last.figures().lastSeen().isAfter(up.plus(TIME_TO_NOTICE_RETURN)));
  }

  /**
   * Whether this worker is up and reports that it cannot connect to the Raft port of the given
   * worker, although that worker answers other requests.
   */
  public boolean cannotReachRaftPortOf(int worker) {
    return isUpAndListsInReachReport(Reach::raftClosed, worker);
  }

  private boolean isUpAndListsInReachReport(
      Function<Reach, List<Integer>> listSelector, int worker) {
    return state == MemberState.UP
        && fromLastHeartbeat(Heartbeat::reach)
            .map(listSelector)
            .filter(it -> it.contains(worker))
            .isPresent();
  }

  /** The worker's certificates that end soon, as of its last heartbeat. */
  public List<CertificateEnd> endingCertificates() {
    return fromLastHeartbeat(Heartbeat::endingCertificates).orElse(List.of());
  }

  /** The version of the worker's program; empty while unknown. */
  public Optional<String> version() {
    return fromLastHeartbeat(Heartbeat::version);
  }

  /**
   * The worker's copies of replicated groups that stopped because of a fault in the copy itself.
   */
  public List<GroupReport> stoppedCopies() {
    return fromLastHeartbeat(Heartbeat::groups).stream()
        .flatMap(List::stream)
        .filter(copy -> copy.failed() && !copy.hasStalled())
        .toList();
  }

  /** The replicated groups whose copy on this worker stays behind the leader without progress. */
  public List<Integer> stalledCopies() {
    return fromLastHeartbeat(Heartbeat::groups).stream()
        .flatMap(List::stream)
        .filter(GroupReport::hasStalled)
        .map(GroupReport::group)
        .toList();
  }

  /**
   * How far the worker's wall clock is ahead of this master's monotonic clock, in milliseconds;
   * empty while unknown.
   */
  Optional<Long> clockOffset() {
    return fromLastHeartbeat(Heartbeat::clockOffsetMs);
  }

  /**
   * The worker's status, for users.
   *
   * @param ledSlotCount how many slots are owned by the groups that the worker leads
   * @param clocks the clocks of all workers
   */
  WorkerStatus status(int ledSlotCount, Clocks clocks) {
    DiskReport disk = disk();
    // A worker that is not up and leads no slots shows no cluster keys. Other workers now report
    // those keys, so its last figures would count them twice.
    boolean hasKeys = state == MemberState.UP || ledSlotCount > 0;
    return new WorkerStatus(
        member.index(),
        member.uuid(),
        member.url(),
        state == MemberState.UP && member.draining() ? MemberState.DRAINING : state,
        lastKnown.figures().keys(),
        lastKnown.figures().bytes(),
        lastKnown.figures().workerSize(),
        member.createdAt(),
        lastKnown.lastSeen(),
        ledSlotCount,
        hasKeys ? lastKnown.figures().clusterKeys() : 0,
        hasKeys ? lastKnown.figures().clusterBytes() : 0,
        member.draining(),
        clocks.skew(member.index()).map(ClockSkew::millis).orElse(null),
        upSinceOrLastSeen(),
        version().orElse(null),
        disk == null ? null : disk.free(),
        disk == null ? null : disk.total(),
        disk == null ? null : disk.use(),
        load().map(DiskLoad::directory).orElse(null),
        disk == null || disk.housekeeping() == null ? null : disk.housekeeping().verifiedAt());
  }
}
