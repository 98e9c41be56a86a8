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
 * The rule by which a leader chooses its successor, whatever the reason: a pure function of the
 * members' reports. A link is broken if either end cannot call the other. Without another reason,
 * leadership moves only towards fewer broken links, or else away from a slow disk, so it does not
 * alternate; a member that is down counts against all others alike.
 *
 * @param reports the recent reports, by worker
 */
record LeaderChoice(Group group, int leader, Map<Integer, PeerReport> reports) {
  /** The other members, the best leader first. */
  List<Integer> ranking() {
    return others(leader).sorted(byFitness().thenComparing(member -> -applied(member))).toList();
  }

  private Comparator<Integer> byFitness() {
    return Comparator.comparing((Integer member) -> isBroken(leader, member))
        .thenComparing(member -> reports.containsKey(member) && !mayLead(member))
        .thenComparing(member -> !mayLead(member))
        .thenComparing(this::isBehind)
        .thenComparing(this::hasSlowDisk)
        .thenComparing(member -> -working(member));
  }

  /** The members that should lead instead, the best first; empty if the leader should stay. */
  List<Integer> better() {
    long unbroken = others(leader).count() - broken(leader);
    if (unbroken == 0 && others(leader).noneMatch(reports::containsKey)) {
      // Only Raft connects the leader to the others, so it cannot learn which of them is best.
      return ranking();
    }
    long needed = hasSlowDisk(leader) ? unbroken : unbroken + 1;
    return ranking().stream()
        .filter(member -> mayLead(member) && !hasSlowDisk(member) && working(member) >= needed)
        .toList();
  }

  /**
   * The successor if the master prefers a member. An unfit leader chooses a fitter member if there
   * is one. A fit leader stays if {@link #better} would undo the hand-over, or if its link to that
   * member is broken: the attempt would fail, and the pause after it would delay a hand-over that
   * helps.
   */
  Optional<Integer> ifPreferred(int member) {
    if (!mayLead(leader)) {
      return Stream.concat(Stream.of(member), ranking().stream()).min(byFitness());
    }
    boolean isWorse =
        broken(member) > broken(leader) || (hasSlowDisk(member) && !hasSlowDisk(leader));
    return isWorse || isBroken(leader, member) ? Optional.empty() : Optional.of(member);
  }

  /** The members to which the leader has a broken link, and the leader if its disk is slow. */
  List<Integer> faultsOfLeader() {
    return group.members().stream()
        .filter(it -> it == leader ? hasSlowDisk(it) : isBroken(leader, it))
        .toList();
  }

  private boolean isBehind(int member) {
    long most = others(leader).mapToLong(this::applied).max().orElse(0);
    return progress(member)
        .filter(copy -> copy.lacksFiles() || copy.applied() < most - GroupReport.MAX_LAG)
        .isPresent();
  }

  private long applied(int member) {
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

  private long broken(int member) {
    return others(member).filter(other -> isBroken(member, other)).count();
  }

  private long working(int member) {
    return others(member)
        .filter(other -> eitherNames(member, other, Reach::answering))
        .filter(other -> !isBroken(member, other))
        .count();
  }

  private boolean isBroken(int one, int other) {
    return eitherNames(one, other, Reach::silent);
  }

  private boolean eitherNames(int one, int other, Function<Reach, List<Integer>> list) {
    return names(one, other, list) || names(other, one, list);
  }

  private boolean names(int reporter, int member, Function<Reach, List<Integer>> list) {
    return reports.containsKey(reporter)
        && list.apply(reports.get(reporter).reach()).contains(member);
  }

  private Stream<Integer> others(int member) {
    return group.members().stream().filter(other -> other != member).sorted();
  }
}
