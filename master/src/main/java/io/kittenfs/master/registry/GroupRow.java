package io.kittenfs.master.registry;

import io.kittenfs.model.cluster.Configuration;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.wire.cluster.GroupReport;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A replicated group as the registry keeps it. Immutable.
 *
 * @param group the group
 * @param reportedBy the members that ever reported a copy that takes part. They must not create
 *     another one, which would have forgotten the votes of the first
 */
public record GroupRow(Group group, SortedSet<Integer> reportedBy) {
  /** Checks the group, and copies the set. */
  public GroupRow {
    Objects.requireNonNull(group, "group");
    reportedBy = Collections.unmodifiableSortedSet(new TreeSet<>(reportedBy));
  }

  /** A new group, of which no worker has a copy yet. */
  public static GroupRow created(Group group) {
    return new GroupRow(group, new TreeSet<>());
  }

  /**
   * A group that is known from the view of a worker. If it ever had a leader, each member may have
   * a copy. Otherwise it is empty, and its members may still have to create their copies.
   */
  static GroupRow fromView(Group group) {
    boolean mayBeNew = group.led() == null && group.configuration() == 0;
    return new GroupRow(group, mayBeNew ? new TreeSet<>() : new TreeSet<>(group.members()));
  }

  /**
   * Merges the row with the same group from the view of a worker. The group with more recoveries
   * wins. With equal numbers the newer view wins, except that the members come from the later log
   * entry and the leader from the highest term.
   */
  GroupRow mergedWith(Group other, boolean isOtherNewer) {
    if (!other.uuid().equals(group.uuid())) {
      int more = other.recoveries() - group.recoveries();
      return more > 0 || (more == 0 && isOtherNewer) ? fromView(other) : this;
    }
    Group right =
        isOtherNewer
            ? withLeaderOf(group, other).withAgreedConfiguration(group.voterConfiguration())
            : withLeaderOf(other, group).withAgreedConfiguration(other.voterConfiguration());
    return right.equals(group) ? this : withMembers(right);
  }

  private static Group withLeaderOf(Group leaderSource, Group target) {
    return leaderSource.led() == null || !target.members().contains(leaderSource.led().worker())
        ? target
        : target.led(leaderSource.led());
  }

  /** The same row with another state of its group. */
  public GroupRow with(Group other) {
    return new GroupRow(other, reportedBy);
  }

  /**
   * Whether this worker should create its copy of the group: it is a member under the voting id
   * {@code peerId}, and has never reported a copy. {@code peerId} is null if the worker reports no
   * voting id.
   */
  public boolean shouldCreateCopy(int worker, PeerId peerId) {
    return !reportedBy.contains(worker) && isCurrentPeerId(worker, peerId);
  }

  private boolean isCurrentPeerId(int worker, PeerId peerId) {
    return group.peerOf(worker).filter(listed -> listed.equals(peerId)).isPresent();
  }

  /**
   * Whether the report comes from a member, under its current voting id, that leads the group in
   * the highest known term. Of two workers that claim the same term, the later claim wins, because
   * a deposed leader may briefly report its successor's term as its own.
   */
  boolean isNewestLeader(int worker, PeerId peerId, GroupReport report) {
    return report.isOf(group)
        && report.leads()
        && isCurrentPeerId(worker, peerId)
        && isLatestTerm(report.term());
  }

  private boolean isLatestTerm(long term) {
    return group.led() == null || term >= group.led().term();
  }

  /** The row after a report of this worker; the same object when nothing changed. */
  GroupRow afterReport(int worker, PeerId peerId, GroupReport report) {
    if (!report.isOf(group)) {
      return this;
    }
    if (report.dissolved()) {
      return group.isDissolved() ? this : with(group.dissolved());
    }
    GroupRow known = report.agreed() == null ? this : withAgreedConfiguration(report.agreed());
    SortedSet<Integer> reporters = new TreeSet<>(known.reportedBy);
    if (known.group.members().contains(worker) && report.takesPart()) {
      // A worker that cannot take part may have no copy.
      reporters.add(worker);
    }
    Group.Leader leader = new Group.Leader(worker, report.term());
    boolean isNewLeader =
        known.isNewestLeader(worker, peerId, report) && !leader.equals(known.group.led());
    GroupRow row = new GroupRow(isNewLeader ? known.group.withLed(leader) : known.group, reporters);
    return row.equals(this) ? this : row;
  }

  private GroupRow withAgreedConfiguration(Configuration configuration) {
    return withMembers(group.withAgreedConfiguration(configuration));
  }

  /**
   * Returns the row with the group's new list of members. Newly added members are recorded as
   * having a copy, because they received one when they joined and must not create another.
   */
  private GroupRow withMembers(Group updatedGroup) {
    List<Integer> come =
        updatedGroup.members().stream()
            .filter(member -> !group.members().contains(member))
            .toList();
    SortedSet<Integer> reporters = new TreeSet<>(reportedBy);
    reporters.addAll(come);
    return new GroupRow(updatedGroup, reporters);
  }
}
