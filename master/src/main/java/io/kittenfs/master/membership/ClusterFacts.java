package io.kittenfs.master.membership;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.model.history.Housekeeping;
import io.kittenfs.model.history.SkippedTime;
import io.kittenfs.wire.cluster.DiskFault;
import io.kittenfs.wire.cluster.DiskReport;
import io.kittenfs.wire.cluster.GroupReport;
import io.kittenfs.wire.cluster.MoveProgress;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the master knows of the cluster at one time, and what follows from it. All decisions are
 * based on this. Immutable.
 *
 * @param session the id of the master's session, which changes with each start and each clear
 * @param snapshot members, slots and the rebalance
 * @param members the workers that are not removed, by rising index
 * @param clocks the clocks of the workers that are not down
 */
public record ClusterFacts(
    String session,
    RegistrySnapshot snapshot,
    SortedMap<Integer, MemberFacts> members,
    Clocks clocks) {
  /** Copies the map. */
  public ClusterFacts {
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
  }

  /** The times that the clock of any worker has skipped. */
  public SkippedTime skippedTime() {
    return new SkippedTime(
        members.values().stream()
            .flatMap(worker ->
                Optional.ofNullable(worker.disk())
                    .map(DiskReport::housekeeping)
                    .map(Housekeeping::skipped)
                    .stream())
            .flatMap(skipped -> skipped.spans().stream())
            .toList());
  }

  /** Which group owns which slot. */
  public SlotTable table() {
    return snapshot.view().slots();
  }

  /** The worker with this index; empty when there is none, or when it was removed. */
  public Optional<MemberFacts> member(int index) {
    return Optional.ofNullable(members.get(index));
  }

  /** The worker that leads this group; empty when none is known, or when it was removed. */
  public Optional<MemberFacts> leader(int group) {
    return snapshot.leader(group).flatMap(leader -> member(leader.index()));
  }

  /** The status, for users, of every worker that is not removed, by rising index. */
  public List<WorkerStatus> statuses() {
    Map<Integer, Integer> slots = slotCountsByLeader();
    return members.values().stream().map(worker -> statusOf(worker, slots)).toList();
  }

  /**
   * The status, for users, of the worker with this index.
   *
   * @throws KittenException NOT_FOUND when there is none
   */
  public WorkerStatus status(int index) {
    return member(index)
        .map(worker -> statusOf(worker, slotCountsByLeader()))
        .orElseThrow(() ->
            new KittenException(
                ErrorCode.NOT_FOUND,
                "No disk has the number " + index + ". `kittenfs cluster ls` lists all."));
  }

  /** A worker that cannot start reports no directory, but the other disks of its server do. */
  private WorkerStatus statusOf(MemberFacts worker, Map<Integer, Integer> slotCounts) {
    WorkerStatus status = worker.status(slotCounts.getOrDefault(worker.index(), 0), clocks);
    return status.directory() != null
        ? status
        : status.withDirectory(
            members.values().stream()
                .map(MemberFacts::disk)
                .filter(Objects::nonNull)
                .flatMap(disk -> disk.faults().stream())
                .filter(fault -> Objects.equals(fault.worker(), worker.index()))
                .map(DiskFault::directory)
                .findFirst()
                .orElse(null));
  }

  /** How many slots each worker answers for, by its index. Workers without slots are left out. */
  private Map<Integer, Integer> slotCountsByLeader() {
    Map<Integer, Integer> slots = new HashMap<>();
    table()
        .slotsPerGroup()
        .forEach((group, count) ->
            snapshot
                .view()
                .leaderOf(group)
                .ifPresent(worker -> slots.merge(worker, count, Integer::sum)));
    return slots;
  }

  /**
   * The replicated groups that should hold the slots, by rising id: those whose intended number of
   * members equals the cluster's number of copies. Empty if the cluster keeps one copy, or before
   * the first such group exists.
   */
  public List<Group> replicatedGroups() {
    int copies = snapshot.view().copies();
    return undissolvedGroups().filter(group -> copies > 1 && group.copies() == copies).toList();
  }

  /** All existing replicated groups, by rising id. */
  private Stream<Group> undissolvedGroups() {
    return snapshot.view().groups().stream().filter(group -> !group.isDissolved());
  }

  /** Whether slots should be in replicated groups instead of solo groups. */
  public boolean isReplicated() {
    return !replicatedGroups().isEmpty();
  }

  /** The solo groups of the workers, and the replicated groups, by rising id. */
  public List<Group> groups() {
    return Stream.concat(members.keySet().stream().map(Group::solo), undissolvedGroups()).toList();
  }

  /** The replicated groups of which this worker is a member, by rising id. */
  public List<Group> groupsWith(int worker) {
    return snapshot.view().groups().stream()
        .filter(group -> group.members().contains(worker))
        .toList();
  }

  /** How many slots a worker has a copy of. */
  public int slotCountOn(int worker) {
    return Stream.concat(Stream.of(Group.solo(worker)), groupsWith(worker).stream())
        .mapToInt(group -> table().slotCountOf(group.id()))
        .sum();
  }

  /** How many slots of its solo group a worker does not find on its disk. */
  public int lostSlotCount(int worker) {
    return (int)
        member(worker).filter(MemberFacts::takesSlots).stream()
            .flatMap(known -> known.last().slots().lost().stream())
            .flatMap(SlotRange::singleSlotRanges)
            .mapToInt(SlotRange::from)
            .filter(slot ->
                table().group(slot) == worker
                    && !snapshot.slots().isClaimed(slot)
                    && !snapshot.slots().isAssigned(slot))
            .count();
  }

  /** The last report of a worker on its copy of this replicated group; empty before the first. */
  public Optional<GroupReport> reportOf(int worker, int group) {
    return member(worker).flatMap(known -> known.reportOf(group));
  }

  /** The last report of a replicated group's leader on its copy; empty while no leader is known. */
  public Optional<GroupReport> reportOfLeader(Group group) {
    return group.leader().flatMap(leader -> reportOf(leader, group.id()));
  }

  /** Whether this worker is down, or removed. */
  public boolean isDown(int worker) {
    return member(worker).filter(known -> known.state() != MemberState.DOWN).isEmpty();
  }

  /** Whether this worker is up. */
  public boolean isUp(int worker) {
    return member(worker).filter(known -> known.state() == MemberState.UP).isPresent();
  }

  /**
   * Returns the slots that a group claims with an older epoch than the registry has recorded for
   * that same group, as after a restore from a backup. Each result has a new, higher epoch under
   * which the group may continue with its older data. Empty until every group has a leader that
   * reports its slots, because another group may own these slots by now.
   */
  public List<SlotRange> renewedOutdatedClaims(int group, List<SlotRange> claims) {
    return groups().stream().allMatch(this::hasReportingLeader)
        ? snapshot.slots().renewedOutdatedClaims(group, claims)
        : List.of();
  }

  /**
   * How many workers are neither down nor being drained, whether or not they can be members of
   * replicated groups.
   */
  public int presentWorkerCount() {
    return (int)
        members.values().stream()
            .filter(worker -> worker.state() != MemberState.DOWN && !worker.member().draining())
            .count();
  }

  /** The workers that can be members of new replicated groups, by rising index. */
  public List<Integer> workersEligibleForNewGroups() {
    return members.values().stream()
        .filter(worker -> worker.state() != MemberState.DOWN && !worker.isPending())
        .filter(worker -> !worker.member().draining())
        .filter(worker -> worker.member().voting().isPresent())
        .map(MemberFacts::index)
        .toList();
  }

  /** The workers that have not reported to this master yet and still have time to do so. */
  public SortedSet<Integer> pendingWorkers() {
    return members.values().stream()
        .filter(MemberFacts::isPending)
        .map(MemberFacts::index)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The groups that can take slots now. */
  public SortedSet<Integer> availableGroups() {
    return isReplicated()
        ? replicatedGroupIdsWhere(this::hasReportingLeader)
        : soloGroupIdsWhere(MemberFacts::takesSlots);
  }

  /**
   * The groups over which slots are spread: those that own slots or can take some. A replicated
   * group with a majority is included even if it has no leader at the moment.
   */
  public SortedSet<Integer> activeGroups() {
    return isReplicated()
        ? replicatedGroupIdsWhere(
            group -> hasMajority(group) || table().slotCountOf(group.id()) > 0)
        : soloGroupIdsWhere(
            worker -> worker.takesSlots() || table().slotCountOf(soloGroup(worker)) > 0);
  }

  /** Whether a majority of the members of a group is not down. */
  public boolean hasMajority(Group group) {
    long there = group.members().stream().filter(worker -> !isDown(worker)).count();
    return there * 2 > group.members().size();
  }

  /** Whether this group has a leader that is not down and reports the group's slots. */
  public boolean hasReportingLeader(Group group) {
    return leader(group.id()).filter(worker -> worker.reportsSlotsOf(group.id())).isPresent();
  }

  /** Whether the keys of this group can be reached: its leader is up and reports its slots. */
  public boolean isReachable(Group group) {
    return hasReportingLeader(group)
        && leader(group.id()).filter(it -> it.state() == MemberState.UP).isPresent();
  }

  /** Whether a group refuses writes, because its leader or too many members are full. */
  public boolean lacksSpace(Group group) {
    return leader(group.id()).filter(MemberFacts::isFull).isPresent()
        || MemberFacts.noMajorityHasRoom(group, this::member);
  }

  /** Whether this solo group refuses writes because the disk of its worker failed. */
  public boolean hasFailedDisk(Group group) {
    return !group.isReplicated()
        && leader(group.id()).map(MemberFacts::disk).filter(DiskReport::failed).isPresent();
  }

  private SortedSet<Integer> replicatedGroupIdsWhere(Predicate<Group> condition) {
    return replicatedGroups().stream()
        .filter(condition)
        .map(Group::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private SortedSet<Integer> soloGroupIdsWhere(Predicate<MemberFacts> condition) {
    return members.values().stream()
        .filter(worker -> !worker.member().draining())
        .filter(condition)
        .map(ClusterFacts::soloGroup)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * The progress of the moves on each worker that can take slots, by index; {@link
   * MoveProgress#NONE} for one without orders.
   */
  public SortedMap<Integer, MoveProgress> moveProgressByWorker() {
    SortedMap<Integer, MoveProgress> progress = new TreeMap<>();
    for (MemberFacts worker : members.values()) {
      if (worker.takesSlots()) {
        progress.put(worker.index(), worker.moves().orElse(MoveProgress.NONE));
      }
    }
    return progress;
  }

  private static int soloGroup(MemberFacts worker) {
    return Group.solo(worker.index()).id();
  }
}
