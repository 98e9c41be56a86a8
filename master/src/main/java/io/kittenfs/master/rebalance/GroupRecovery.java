package io.kittenfs.master.rebalance;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.membership.MemberFacts;
import io.kittenfs.model.Group;
import io.kittenfs.model.MemberState;
import io.kittenfs.model.PeerId;
import io.kittenfs.wire.GroupReport;
import io.kittenfs.wire.ReplicaContents;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A replicated group that lost a majority for good, or changes that one copy still has, and what is
 * left of it on one worker. The group can continue with that copy; data that only the others had
 * are lost then. Immutable.
 *
 * @param group its id
 * @param worker the worker whose copy would be used: a member, or a former one from before the last
 *     recovery
 * @param lost the members that are lost, and are removed from the group by the recovery
 * @param slots how many slots the group owns
 * @param copy what is left; null when unknown, because the copy is closed: it is from before the
 *     last recovery, or from a backup
 * @param recovered whether the recovery was done, not only examined
 */
public record GroupRecovery(
    int group, int worker, List<Integer> lost, int slots, Replica copy, boolean recovered) {
  /** Copies the list. */
  public GroupRecovery {
    lost = List.copyOf(lost);
  }

  /**
   * The copy that is left of a group.
   *
   * @param keys how many keys
   * @param bytes the sum of their values' sizes
   * @param lastChange when the copy last changed; data that were stored later are lost
   * @param applied how many commands the copy has applied
   * @param behind how many commands the copy is behind the most recent one, by the members' last
   *     reports: at least so many changes are lost; null when a member never reported to this
   *     master
   * @param missingBlobs how many large values are missing, because only the other copies had them
   * @param doubtful slots for which the copy may have no data, or old data
   */
  public record Replica(
      long keys,
      long bytes,
      Instant lastChange,
      long applied,
      Long behind,
      long missingBlobs,
      DoubtfulSlots doubtful) {}

  /** The group that a recovery would apply to; empty unless it is replicated and not dissolved. */
  public static Optional<Group> groupWithId(ClusterFacts facts, int id) {
    return facts.snapshot().view().groups().stream()
        .filter(known -> known.id() == id && !known.isDissolved())
        .findAny();
  }

  /**
   * Examines what would be lost and what would stay.
   *
   * @param contents the contents of the worker's copy; empty when it has none
   * @throws KittenException NOT_FOUND when there is no such replicated group, INVALID_REQUEST when
   *     the worker neither is nor was a member of it, CONFLICT when a majority is not down and the
   *     copy has not diverged, when a member has a later copy than the given former member, or when
   *     the worker's copy is not usable
   */
  static GroupRecovery of(
      ClusterFacts facts, int id, int worker, Optional<ReplicaContents> contents) {
    Group group =
        groupWithId(facts, id)
            .orElseThrow(
                () ->
                    new KittenException(
                        ErrorCode.NOT_FOUND,
                        "No replicated group has id " + id + ". GET /groups lists all."));
    boolean isFormer = contents.filter(copy -> isFormer(facts, group, worker, copy)).isPresent();
    if (facts.member(worker).filter(known -> known.hasDivergedFrom(group)).isPresent()) {
      return new GroupRecovery(
          id,
          worker,
          group.members().stream().filter(member -> member != worker).toList(),
          facts.table().count(id),
          copy(facts, group, worker, contents.map(ReplicaContents::stored)),
          false);
    }
    if (group.peerOf(worker).isEmpty() && !isFormer) {
      throw invalid(
          "Worker "
              + worker
              + " is not a member of group "
              + id
              + ", and has no copy of it. The members are "
              + group.members()
              + ".");
    }
    if (canElect(facts, group)) {
      throw new KittenException(
          ErrorCode.CONFLICT,
          "Group "
              + id
              + " still has a majority of members with copies, so it recovers by itself without"
              + " loss.");
    }
    if (isFormer) {
      checkNobodyHasMore(facts, group, worker);
    }
    return new GroupRecovery(
        id,
        worker,
        lost(facts, group),
        facts.table().count(id),
        isFormer ? null : copy(facts, group, worker, contents.map(ReplicaContents::stored)),
        false);
  }

  /**
   * Whether a copy is from before the last recovery, or from an earlier peer ID of its worker,
   * whose directory was set back.
   */
  private static boolean isFormer(
      ClusterFacts facts, Group group, int worker, ReplicaContents copy) {
    return facts.member(worker).flatMap(MemberFacts::vote).isPresent()
        && (Objects.equals(copy.retired(), true) || !copy.name().equals(group.uuid()));
  }

  /** Only the copies of current members have the data that were stored since the last recovery. */
  private static void checkNobodyHasMore(ClusterFacts facts, Group group, int former) {
    for (PeerId peer : group.peers()) {
      if (hasCopy(facts, group, peer)) {
        throw new KittenException(
            ErrorCode.CONFLICT,
            "Worker "
                + peer.worker()
                + " is up and has a later copy of group "
                + group.id()
                + " than worker "
                + former
                + ". Use that worker, or stop it if its copy is useless.");
      }
    }
  }

  private static Replica copy(
      ClusterFacts facts, Group group, int worker, Optional<ReplicaContents.Stored> contents) {
    Optional<GroupReport> report = report(facts, group, worker);
    if (report.isEmpty() || contents.isEmpty()) {
      throw new KittenException(
          ErrorCode.CONFLICT,
          "Worker "
              + worker
              + " does not report a copy of group "
              + group.id()
              + " that can be used. GET /groups shows why.");
    }
    ReplicaContents.Stored stored = contents.get();
    return new Replica(
        stored.keys(),
        stored.bytes(),
        stored.lastChange(),
        report.get().applied(),
        behind(facts, group, report.get()),
        report.get().missingBlobs(),
        DoubtfulSlots.of(facts, group.id(), stored));
  }

  private static List<Integer> lost(ClusterFacts facts, Group group) {
    return group.peers().stream()
        .filter(peer -> !hasCopy(facts, group, peer))
        .map(PeerId::worker)
        .toList();
  }

  /** Whether the members that are not down can elect a leader, as far as their copies are known. */
  private static boolean canElect(ClusterFacts facts, Group group) {
    long able = group.peers().stream().filter(peer -> hasCopy(facts, group, peer)).count();
    return able * 2 > group.peers().size();
  }

  private static boolean hasCopy(ClusterFacts facts, Group group, PeerId peer) {
    return facts
        .member(peer.worker())
        .filter(member -> member.state() != MemberState.DOWN)
        .filter(member -> member.vote().filter(peer::equals).isPresent())
        .filter(member -> !member.hasDivergedFrom(group))
        .filter(member -> member.isPending() || !member.lacksCopyOf(group.id()))
        .isPresent();
  }

  private static Long behind(ClusterFacts facts, Group group, GroupReport copy) {
    List<GroupReport> heard =
        group.members().stream()
            .flatMap(member -> facts.reportOf(member, group.id()).stream())
            .toList();
    return heard.size() < group.members().size()
        ? null
        : heard.stream().mapToLong(GroupReport::applied).max().orElseThrow() - copy.applied();
  }

  /** The report of a worker that is up, and whose copy has diverged, or votes and takes part. */
  private static Optional<GroupReport> report(ClusterFacts facts, Group group, int worker) {
    Optional<PeerId> voter = group.peerOf(worker);
    return facts
        .member(worker)
        .filter(
            member ->
                member.hasDivergedFrom(group)
                    || (member.vote().equals(voter) && member.takesPartIn(group.id())))
        .flatMap((MemberFacts member) -> member.copyOf(group.id()));
  }

  GroupRecovery done() {
    return new GroupRecovery(group, worker, lost, slots, copy, true);
  }
}
