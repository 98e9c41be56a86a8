package io.kittenfs.cluster;

import io.kittenfs.cluster.map.AttemptResult;
import io.kittenfs.cluster.map.GroupMember;
import io.kittenfs.model.cluster.SlotTable;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the member of a group that a request asks next: the leader or, while that is unknown or
 * does not answer, the members in turn, any of which may know or be the leader. A read that any
 * copy may answer asks the leader last. Members that answer come before those that did not. A round
 * is over when each was asked once. Used by one thread at a time.
 */
final class ReplicaSelector {
  private final KnownCluster cluster;
  private final boolean allowsStaleRead;

  private final Set<Integer> askedWorkers = new HashSet<>();
  private final Set<Integer> silentWorkers = new HashSet<>();
  private final Map<Integer, Instant> downSinceByWorker = new HashMap<>();
  private int group = SlotTable.NO_OWNER;

  /**
   * @param allowsStaleRead whether any member may answer, so that the leader is spared
   */
  ReplicaSelector(KnownCluster cluster, boolean allowsStaleRead) {
    this.cluster = cluster;
    this.allowsStaleRead = allowsStaleRead;
  }

  /** The member of this group to ask now; empty when the round is over, or no member is known. */
  Optional<GroupMember> next(int groupId) {
    return next(groupId, member -> false);
  }

  /**
   * Returns the member of this group to ask now, like {@link #next(int)}, but prefers a member that
   * matches {@code isPreferred} to all others.
   */
  Optional<GroupMember> next(int groupId, Predicate<GroupMember> isPreferred) {
    if (groupId != group) {
      group = groupId;
      startOver();
    }
    return cluster.maps().members(group).stream()
        .filter(member -> !askedWorkers.contains(member.worker()))
        .min(Comparator.comparing(member -> isPreferred.test(member) ? Rank.FIRST : rank(member)));
  }

  private Rank rank(GroupMember member) {
    if (cluster.isSilent(member.worker(), member.address())) {
      return Rank.SILENT;
    }
    if (member.leads() && !allowsStaleRead) {
      return Rank.LEADER;
    }
    if (cluster.local().contains(member.worker())) {
      return Rank.THIS_NODE;
    }
    return member.leads() ? Rank.SPARED : Rank.OTHER;
  }

  /** The priority of a member. Members are asked in the order of these constants. */
  private enum Rank {
    FIRST,
    LEADER,
    /** A member in this process: asking it needs no network, and it may know the leader. */
    THIS_NODE,
    OTHER,
    /** The leader, when any member may answer. It is asked late, to keep load off it. */
    SPARED,
    SILENT
  }

  /** Skips a member for the rest of this round. */
  void skip(GroupMember member) {
    askedWorkers.add(member.worker());
  }

  /** Skips a member that did not answer. */
  void skipSilent(GroupMember member) {
    skip(member);
    silentWorkers.add(member.worker());
  }

  /** Skips a member that is known to be down. */
  void skipDown(GroupMember member, Instant since) {
    skipSilent(member);
    downSinceByWorker.put(member.worker(), since);
  }

  /**
   * Skips a member that does not lead the group. If the refusal names a leader that was unknown,
   * that leader is asked in this round, even if it was asked before.
   *
   * @return whether the leader was unknown
   */
  boolean skipNotLeader(GroupMember member, AttemptResult.NotLeader refusal) {
    skip(member);
    boolean isNews = cluster.maps().learnLeader(group, refusal);
    if (isNews) {
      askedWorkers.remove(refusal.leader().get().worker());
    }
    return isNews;
  }

  /** Forgets which members were asked or failed, so that all of them can be asked again. */
  void startOver() {
    askedWorkers.clear();
    silentWorkers.clear();
    downSinceByWorker.clear();
  }

  /** Whether so many members are known to be down that the others cannot elect a leader. */
  boolean isWithoutMajority() {
    return lacksMajority(downSinceByWorker.size());
  }

  private boolean lacksMajority(int missingMemberCount) {
    return missingMemberCount > 0 && 2 * missingMemberCount > cluster.maps().members(group).size();
  }

  /**
   * Describes for a message the members of the group and, after a round, why none of them answered
   * as leader.
   */
  String describeGroup() {
    List<Integer> members =
        cluster.maps().members(group).stream().map(GroupMember::worker).sorted().toList();
    return describeGroup(group, members)
        + "; "
        + whyNoLeader(members.stream().filter(silentWorkers::contains).toList());
  }

  private String whyNoLeader(List<Integer> silentMembers) {
    if (silentMembers.isEmpty()) {
      return "none of them leads it now.";
    }
    String who =
        (silentMembers.size() == 1 ? "disk " : "disks ")
            + silentMembers.stream().map(String::valueOf).collect(Collectors.joining(" and "))
            + (silentMembers.size() == 1 ? " is down, " : " are down, ");
    return who
        + (lacksMajority(silentMembers.size())
            ? "so there is no majority."
            : "and no other member leads it now.");
  }

  /** The name of a group in messages. */
  static String describeGroup(int group, List<Integer> workers) {
    return "disk set "
        + group
        + " on disks "
        + workers.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }
}
