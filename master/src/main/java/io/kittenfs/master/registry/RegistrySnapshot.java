package io.kittenfs.master.registry;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.master.plan.Move;
import io.kittenfs.master.plan.Planner;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.wire.Releases;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.GroupReport;
import io.kittenfs.wire.cluster.Heartbeat;
import io.kittenfs.wire.cluster.Masters;
import io.kittenfs.wire.cluster.SlotReport;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The whole registry at one moment. A change returns another snapshot, or the same object when
 * nothing is new. Immutable.
 */
public final class RegistrySnapshot {
  private final ClusterRow cluster;
  private final SortedMap<Integer, MemberRecord> members;
  private final SortedMap<Integer, GroupRow> groups;
  private final SlotAssignments slots;
  private final Rebalance rebalance;
  private final TokenRow tokens;
  private final MastersRow masters;
  private final ClusterSettings rules;

  /**
   * The view and other data derived from the rows. Calculated when first used, because most
   * snapshots are only intermediate steps of a command.
   */
  private final Supplier<DerivedData> derived = Suppliers.memoize(this::derive);

  private final Supplier<Map<UUID, MemberRecord>> membersByUuid =
      Suppliers.memoize(this::membersById);

  private record DerivedData(
      ClusterView view, Map<Integer, Member> workers, Map<Integer, List<Move>> movesLeft) {}

  /** Combines the rows. The maps must not change afterwards. */
  RegistrySnapshot(
      ClusterRow cluster,
      SortedMap<Integer, MemberRecord> members,
      SortedMap<Integer, GroupRow> groups,
      SlotAssignments slots,
      Rebalance rebalance,
      TokenRow tokens,
      MastersRow masters,
      ClusterSettings rules) {
    this.cluster = cluster;
    this.members = members;
    this.groups = groups;
    this.slots = slots;
    this.rebalance = rebalance;
    this.tokens = tokens;
    this.masters = masters;
    this.rules = rules;
  }

  private DerivedData derive() {
    ClusterView view =
        new ClusterView(
            cluster.cluster(),
            cluster.version(),
            cluster.nextIndex(),
            members.values().stream().flatMap(member -> member.member().stream()).toList(),
            slots.table(),
            groups.values().stream().map(GroupRow::group).toList(),
            cluster.replicas(),
            tokens.tokens(),
            masters.masters(),
            rules.equals(ClusterSettings.NONE) ? null : rules,
            cluster.format());
    return new DerivedData(
        view,
        Maps.uniqueIndex(
            view.members().stream().filter(member -> !member.removed()).iterator(), Member::index),
        rebalance.isRunning()
            ? rebalance.remainingMoves(slots.table()).stream()
                .collect(Collectors.groupingBy(Move::from))
            : Map.of());
  }

  /** The result of a command that leaves the registry in this state. */
  public <R> RegistryCommand.Applied<R> answer(R answer) {
    return new RegistryCommand.Applied<>(this, answer);
  }

  /** Returns a snapshot with these properties of the cluster, such as its id and version. */
  public RegistrySnapshot with(ClusterRow row) {
    return row.equals(cluster)
        ? this
        : new RegistrySnapshot(row, members, groups, slots, rebalance, tokens, masters, rules);
  }

  /** Marks the view as newer, after a change of the members, the groups or the slots. */
  public RegistrySnapshot withNextVersion() {
    return with(cluster.withNextVersion());
  }

  /** Adds or replaces the record of an index, which is never given again. */
  public RegistrySnapshot with(MemberRecord member) {
    return member.equals(members.get(member.index()))
        ? this
        : withMembers(Map.of(member.index(), member));
  }

  /** Adds or replaces records, by index; the caller passes only records that have changed. */
  RegistrySnapshot withMembers(Map<Integer, MemberRecord> changedByIndex) {
    if (changedByIndex.isEmpty()) {
      return this;
    }
    SortedMap<Integer, MemberRecord> after = new TreeMap<>(members);
    after.putAll(changedByIndex);
    int next = Math.max(cluster.nextIndex(), after.lastKey() + 1);
    return new RegistrySnapshot(
        cluster.withNextIndex(next), after, groups, slots, rebalance, tokens, masters, rules);
  }

  /** Adds or replaces a replicated group, whose id is never given again. */
  public RegistrySnapshot with(GroupRow row) {
    int id = row.group().id();
    if (row.equals(groups.get(id))) {
      return this;
    }
    SortedMap<Integer, GroupRow> after = new TreeMap<>(groups);
    after.put(id, row);
    return new RegistrySnapshot(
        cluster.withGroupIdUsed(id), members, after, slots, rebalance, tokens, masters, rules);
  }

  /** Replaces the owners and claims of the slots. */
  public RegistrySnapshot with(SlotAssignments row) {
    if (row.equals(slots)) {
      return this;
    }
    long highest = Math.max(cluster.highestEpoch(), row.highestEpoch());
    return new RegistrySnapshot(
        cluster.withHighestEpoch(highest), members, groups, row, rebalance, tokens, masters, rules);
  }

  /**
   * Returns a snapshot in which the lost slots are spread over the successor groups. The slots
   * start empty there; their keys are lost.
   */
  public RegistrySnapshot reassigned(List<Integer> lostSlots, SortedSet<Integer> successorGroups) {
    return with(
        slots.reassigned(
            Planner.assignSlotsEvenly(slots.table(), lostSlots, successorGroups),
            cluster.highestEpoch()));
  }

  /** Requests a new plan of the rebalance, after a change of its goal. */
  public RegistrySnapshot withNewPlanRequested(Instant now) {
    return with(rebalance.withNewPlanRequested(slots.table(), now)).withNextVersion();
  }

  /** Replaces the rebalance. */
  public RegistrySnapshot with(Rebalance row) {
    return row.equals(rebalance)
        ? this
        : new RegistrySnapshot(cluster, members, groups, slots, row, tokens, masters, rules);
  }

  /** Replaces the tokens. A new version of the view brings them to the workers. */
  public RegistrySnapshot with(TokenRow row) {
    if (row.equals(tokens)) {
      return this;
    }
    ClusterRow after =
        row.tokens().equals(tokens.tokens()) ? cluster : clusterRowAfterTokenOrSettingsChange();
    return new RegistrySnapshot(after, members, groups, slots, rebalance, row, masters, rules);
  }

  /**
   * Returns a snapshot with these cluster settings, unless the present ones have the same or a
   * higher version.
   */
  public RegistrySnapshot with(ClusterSettings row) {
    if (row.version() <= rules.version()) {
      return this;
    }
    ClusterRow after = clusterRowAfterTokenOrSettingsChange();
    return new RegistrySnapshot(after, members, groups, slots, rebalance, tokens, masters, row);
  }

  /**
   * Returns the cluster row with the version that follows a change of tokens or settings. The
   * version makes a large jump, so that a view without this change can never appear to be newer.
   * With several masters {@link Decisions} makes that jump; a single master makes it here.
   */
  private ClusterRow clusterRowAfterTokenOrSettingsChange() {
    if (!cluster.settled()) {
      return cluster;
    }
    return masters().isPresent()
        ? cluster.withNextVersion()
        : cluster.withVersion(Decisions.versionAfterDecision(cluster.version()));
  }

  public ClusterSettings rules() {
    return rules;
  }

  /** Replaces the masters. */
  public RegistrySnapshot with(Masters newMasters) {
    return with(new MastersRow(newMasters, masters.decided()));
  }

  private RegistrySnapshot with(MastersRow row) {
    return row.equals(masters)
        ? this
        : new RegistrySnapshot(cluster, members, groups, slots, rebalance, tokens, row, rules);
  }

  /** Marks this as the result of a decision, with this version. */
  RegistrySnapshot withDecisionVersion(long version) {
    return with(cluster.withVersion(version)).with(new MastersRow(masters.masters(), version));
  }

  MastersRow mastersRow() {
    return masters;
  }

  /** The masters; empty in a cluster that always had a single one. */
  public Optional<Masters> masters() {
    return Optional.ofNullable(masters.masters());
  }

  /**
   * The version of the last decision that this registry contains. Of two masters' registries, the
   * one with the higher value has all decisions of the other.
   */
  public long lastDecisionVersion() {
    return masters.decided();
  }

  /** The group that keeps the registry; empty while one master decides alone. */
  public Optional<Group> registryGroup() {
    return masters()
        .map(Masters::group)
        .flatMap(uuid ->
            groups().stream()
                .map(GroupRow::group)
                .filter(group -> group.uuid().equals(uuid))
                .findAny());
  }

  /** Forgets the workers, the groups and the slots. */
  public RegistrySnapshot cleared() {
    return new RegistrySnapshot(
        cluster.cleared(),
        new TreeMap<>(),
        new TreeMap<>(),
        SlotAssignments.EMPTY,
        Rebalance.NONE,
        tokens,
        masters,
        rules);
  }

  /** The properties of the cluster, without its members. */
  public ClusterRow cluster() {
    return cluster;
  }

  /** All records, by index. */
  Map<Integer, MemberRecord> members() {
    return members;
  }

  /** The record of this worker, or null when there is none or it was removed. */
  MemberRecord memberOf(UUID worker) {
    return membersByUuid.get().get(worker);
  }

  private Map<UUID, MemberRecord> membersById() {
    return members.values().stream()
        .filter(member -> !member.isReservation() && !member.removed())
        .collect(Collectors.toMap(MemberRecord::uuid, member -> member, (first, second) -> first));
  }

  /** The record of the index that is reserved for this address, or null. */
  MemberRecord reservedFor(String url) {
    return reservations().stream()
        .filter(member -> member.url().equals(url))
        .findFirst()
        .orElse(null);
  }

  /** The tokens, tombstones included. */
  public TokenRow tokens() {
    return tokens;
  }

  /** The last day on which a token was used; empty if none is known. */
  public Optional<LocalDate> lastUseOf(String tokenId) {
    return Optional.ofNullable(tokens.lastUsed().get(tokenId));
  }

  /** The view of the cluster that workers get. Its version orders snapshots. */
  public ClusterView view() {
    return derived.get().view();
  }

  /** Whether no worker has registered since the registry was created or cleared. */
  public boolean isEmpty() {
    return !cluster.settled();
  }

  /** The workers that are not removed, by rising index. */
  public Collection<Member> workers() {
    return derived.get().workers().values();
  }

  /** The reserved indices, rising. */
  public Collection<MemberRecord> reservations() {
    return members.values().stream().filter(MemberRecord::isReservation).toList();
  }

  /** The owners and claims of the slots. */
  public SlotAssignments slots() {
    return slots;
  }

  /** The current or last rebalance. */
  public Rebalance rebalance() {
    return rebalance;
  }

  /** Whether slots may be assigned to their first groups, as far as this snapshot shows. */
  public boolean mayBootstrapMap() {
    return !cluster.hadSlots() && slots.equals(SlotAssignments.EMPTY);
  }

  /**
   * Whether every known worker has registered itself, and is not known only from the views of
   * others.
   */
  public boolean everyWorkerReported() {
    return unreportedWorkers().isEmpty();
  }

  /** The indices of the workers that are known only from the views of others. */
  public List<Integer> unreportedWorkers() {
    return workers().stream()
        .map(Member::index)
        .filter(it -> members.get(it).process() == null)
        .toList();
  }

  /** The workers that are not known to be upgraded, by rising index. */
  public List<Member> workersNotUpgraded() {
    return workers().stream()
        .filter(it -> !Releases.isUpgraded(members.get(it.index()).format()))
        .toList();
  }

  /**
   * The moves that this group still has to make, in the order of the plan; empty when no rebalance
   * is running.
   */
  public List<Move> movesLeftOf(int group) {
    return derived.get().movesLeft().getOrDefault(group, List.of());
  }

  /** The worker with this index; empty when there is none, or when it was removed. */
  public Optional<Member> worker(int index) {
    return Optional.ofNullable(derived.get().workers().get(index));
  }

  /**
   * The record of the worker with this index.
   *
   * @throws Refusal NOT_FOUND when there is none, or when it was removed
   */
  public MemberRecord requireWorker(int index) {
    return worker(index)
        .map(known -> members.get(index))
        .orElseThrow(() ->
            new Refusal(
                ErrorCode.NOT_FOUND,
                "No disk has the number " + index + ". `kittenfs cluster ls` lists all."));
  }

  /** The zone of a worker that is or was known: the one that it reported, or else its host. */
  public String zone(int worker) {
    MemberRecord member = members.get(worker);
    if (member == null) {
      return "unknown";
    }
    return member.zone() == null ? NodeUrl.parse(member.url()).host() : member.zone();
  }

  /** The different zones of these workers. */
  public Set<String> zones(Collection<Integer> workers) {
    return workers.stream().map(this::zone).collect(Collectors.toSet());
  }

  /**
   * Whether a new worker has taken this worker's address, as when its machine has returned empty.
   */
  public boolean isReplaced(int worker) {
    return worker(worker).isPresent() && members.get(worker).replaced();
  }

  /** The id under which a worker votes in replicated groups; empty when it cannot vote. */
  public Optional<PeerId> voter(int worker) {
    return worker(worker).flatMap(Member::voting).map(Member.Vote::peer);
  }

  /** The worker that leads this group; empty when none is known, or when it was removed. */
  public Optional<Member> leader(int group) {
    return view().leaderOf(group).flatMap(this::worker);
  }

  /**
   * Whether this group can take slots of a worker: its leader is another worker, which is not being
   * drained.
   */
  public boolean canGroupTakeSlotsFrom(int worker, int group) {
    return leader(group)
        .filter(leader -> leader.index() != worker && !leader.draining())
        .isPresent();
  }

  /** Whether this worker is known to lead this group. */
  public boolean leads(int worker, int group) {
    return view().group(group).filter(found -> found.isLedBy(worker)).isPresent();
  }

  /**
   * The solo group whose slots a heartbeat reports: the one that its report of slots names, or else
   * that of its sender. Empty when the sender does not lead that group. Its report is then ignored,
   * and it gets no orders for the group's slots.
   *
   * @param sender the index of the worker that sent it
   */
  public static Optional<Group> reportedSoloGroup(int sender, Heartbeat heartbeat) {
    SlotReport report = heartbeat.slots();
    Integer named = report == null ? null : report.group();
    return Group.soloWithId(named == null ? sender : named).filter(group -> group.isLedBy(sender));
  }

  /**
   * Returns the slot reports in a heartbeat that the master trusts, by the id of the group. Only
   * reports for groups that the sender leads, according to this snapshot, are included. Otherwise a
   * follower that lags behind would be ordered to drop slots that the group still owns.
   *
   * @param sender the index of the worker that sent it
   */
  public SortedMap<Integer, SlotReport> trustedSlotReports(int sender, Heartbeat heartbeat) {
    SortedMap<Integer, SlotReport> counting = new TreeMap<>();
    if (heartbeat.slots() != null) {
      reportedSoloGroup(sender, heartbeat)
          .ifPresent(group -> counting.put(group.id(), heartbeat.slots()));
    }
    for (GroupReport report : heartbeat.groups()) {
      groupRow(report.group())
          .filter(row -> row.isNewestLeader(sender, heartbeat.voter(), report))
          .ifPresent(row -> counting.put(report.group(), report.slots()));
    }
    return counting;
  }

  /** The replicated groups, by rising id. */
  public Collection<GroupRow> groups() {
    return Collections.unmodifiableCollection(groups.values());
  }

  /** The replicated group with this id; empty when there is none. */
  public Optional<GroupRow> groupRow(int id) {
    return Optional.ofNullable(groups.get(id));
  }

  /**
   * The ids of the replicated groups in which a voter is a member, or will become one.
   *
   * @param voter null for a worker that does not vote yet, for example because it has just started
   */
  public Set<Integer> groupsOf(PeerId voter) {
    return groups().stream()
        .map(GroupRow::group)
        .filter(group ->
            group.peers().stream().anyMatch(peer -> peer.equals(voter))
                || group.joining().filter(peer -> peer.equals(voter)).isPresent())
        .map(Group::id)
        .collect(Collectors.toSet());
  }

  /**
   * Whether a report is about the present group with this id, not about a copy from before a
   * recovery.
   */
  public boolean isAboutCurrentGroup(GroupReport report) {
    return groupRow(report.group()).filter(row -> !report.isOf(row.group())).isEmpty();
  }
}
