package io.kittenfs.worker.links;

import io.kittenfs.model.cluster.Group;
import io.kittenfs.wire.cluster.GroupReport;
import io.kittenfs.wire.cluster.Reach;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Chooses the successor of a leader, for any kind of hand-over, as a pure function of the members'
 * reports. The link between two members is broken if either cannot call the other. Unless a
 * hand-over is requested, leadership moves only to a member with fewer broken links, or away from a
 * slow disk, so that it does not move back and forth. A member that is down is a broken link for
 * all others alike, and so causes no move.
 *
 * @param reports the recent reports, by worker
 * @param earlierApplied the index of the last log entry that the leader had applied a second or two
 *     ago, and so before the other members sent their latest reports
 * @param isLeaderStuck whether the leader's disk holds up its writes at this moment. Then even a
 *     member with a slow disk is better, since that may have been slow for a single write
 */
record LeaderChoice(
    Group group,
    int leader,
    Map<Integer, PeerReport> reports,
    long earlierApplied,
    boolean isLeaderStuck) {
  /** The other members, the best leader first. */
  List<Integer> otherMembersBestFirst() {
    return membersOtherThan(leader)
        .sorted(byFitness().thenComparingLong(member -> -appliedLogIndex(member)))
        .toList();
  }

  private Comparator<Integer> byFitness() {
    return Comparator.comparing((Integer member) -> isLinkBroken(leader, member))
        .thenComparing(member -> reports.containsKey(member) && !mayLead(member))
        .thenComparing(member -> !mayLead(member))
        .thenComparing(this::isBehind)
        .thenComparing(this::hasSlowDisk)
        .thenComparingLong(member -> -workingLinkCount(member));
  }

  /** The members that should lead instead, the best first; empty if the leader should stay. */
  List<Integer> betterLeaders() {
    long unbroken = membersOtherThan(leader).count() - brokenLinkCount(leader);
    if (unbroken == 0 && membersOtherThan(leader).noneMatch(reports::containsKey)) {
      // All HTTP links of the leader are broken, and it has no report from another member. It
      // cannot tell which of them is best, but any of them is better than itself, so all are
      // candidates.
      return otherMembersBestFirst();
    }
    long needed = hasSlowDisk(leader) ? unbroken : unbroken + 1;
    return otherMembersBestFirst().stream()
        .filter(member -> mayLead(member) && workingLinkCount(member) >= needed)
        .filter(member -> isLeaderStuck || !hasSlowDisk(member))
        .toList();
  }

  /**
   * Chooses the successor when the master prefers this member as the leader; empty if the leader
   * should stay. A leader that is unfit to lead takes the fittest member, and the preferred one in
   * a tie. A fit leader stays if {@link #betterLeaders} would undo the hand-over. It also stays if
   * its link to that member is broken, because the attempt would fail, and the pause after a
   * failure would delay a hand-over that helps. And it stays until the member has caught up,
   * because a new leader answers nothing until it has applied the whole log.
   */
  Optional<Integer> successorIfMasterPrefers(int member) {
    if (!mayLead(leader)) {
      return Stream.concat(Stream.of(member), otherMembersBestFirst().stream()).min(byFitness());
    }
    boolean isWorse =
        brokenLinkCount(member) > brokenLinkCount(leader)
            || (hasSlowDisk(member) && !hasSlowDisk(leader));
    return isWorse || isLinkBroken(leader, member) || appliedLogIndex(member) < earlierApplied
        ? Optional.empty()
        : Optional.of(member);
  }

  /** The members to which the leader has a broken link, and the leader if its disk is slow. */
  List<Integer> faultsOfLeader() {
    return group.members().stream()
        .filter(it -> it == leader ? hasSlowDisk(it) : isLinkBroken(leader, it))
        .toList();
  }

  private boolean isBehind(int member) {
    long most = membersOtherThan(leader).mapToLong(this::appliedLogIndex).max().orElse(0);
    return progress(member)
        .filter(copy ->
            copy.lacksFiles() || copy.applied() < most - GroupReport.MAX_NEW_LEADER_LAG_ENTRIES)
        .isPresent();
  }

  private long appliedLogIndex(int member) {
    return progress(member).map(PeerReport.Progress::applied).orElse(0L);
  }

  private Optional<PeerReport.Progress> progress(int member) {
    return Optional.ofNullable(reports.get(member)).map(report -> report.copies().get(group.id()));
  }

  private boolean hasSlowDisk(int member) {
    return reports.containsKey(member) && reports.get(member).slowDisk();
  }

  private boolean mayLead(int member) {
    return reports.containsKey(member) && reports.get(member).mayLead().contains(group.id());
  }

  private long brokenLinkCount(int member) {
    return membersOtherThan(member).filter(other -> isLinkBroken(member, other)).count();
  }

  private long workingLinkCount(int member) {
    return membersOtherThan(member)
        .filter(other -> eitherReportLists(member, other, Reach::answering))
        .filter(other -> !isLinkBroken(member, other))
        .count();
  }

  private boolean isLinkBroken(int oneMember, int otherMember) {
    return eitherReportLists(oneMember, otherMember, Reach::silent);
  }

  private boolean eitherReportLists(
      int oneMember, int otherMember, Function<Reach, List<Integer>> workersListedIn) {
    return reportLists(oneMember, otherMember, workersListedIn)
        || reportLists(otherMember, oneMember, workersListedIn);
  }

  private boolean reportLists(
      int reporter, int member, Function<Reach, List<Integer>> workersListedIn) {
    return reports.containsKey(reporter)
        && workersListedIn.apply(reports.get(reporter).reach()).contains(member);
  }

  private Stream<Integer> membersOtherThan(int member) {
    return group.members().stream().filter(other -> other != member).sorted();
  }
}
