package io.kittenfs.cluster.map;

import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.wire.ProblemDocument;
import io.kittenfs.wire.Releases;
import io.kittenfs.wire.UpgradeGate;
import io.kittenfs.wire.cluster.ClusterMap;
import io.kittenfs.wire.cluster.ClusterView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The newest map of the cluster that a node has seen. For each slot the higher epoch is right, and
 * for each replicated group the leader of the higher term, whatever the source: maps of masters and
 * workers, or the refusal of a worker that does not own the slot or lead the group. Safe for use by
 * many threads.
 */
public final class MapCache {
  private record MapSnapshot(
      long version,
      Map<Integer, NodeAddress> workers,
      SlotTable slots,
      Map<Integer, KnownGroup> groups) {
    KnownGroup group(int id) {
      return groups.getOrDefault(id, KnownGroup.UNKNOWN);
    }

    /**
     * Returns a copy that includes this replicated group. The id of a solo group changes nothing.
     */
    MapSnapshot with(int group, KnownGroup known) {
      if (Group.soloWithId(group).isPresent()) {
        return this;
      }
      Map<Integer, KnownGroup> more = new TreeMap<>(groups);
      more.put(group, known);
      return new MapSnapshot(version, workers, slots, more);
    }

    /** The leader of a group. This is the only place that derives it from the map. */
    Optional<Integer> leaderOf(int id) {
      return Group.soloWithId(id)
          .flatMap(Group::leader)
          .or(() -> group(id).led().map(Group.Leader::worker));
    }

    Stream<Integer> workersOf(int id) {
      return Group.soloWithId(id)
          .map(solo -> solo.members().stream())
          .orElseGet(() -> group(id).workers().stream());
    }
  }

  private final AtomicReference<MapSnapshot> snapshot =
      new AtomicReference<>(new MapSnapshot(-1, Map.of(), SlotTable.EMPTY, Map.of()));
  private final Supplier<ClusterView> source;
  private volatile ClusterView lastLearnedView = ClusterView.EMPTY;

  /** A cache that starts empty, and is filled only by maps and refusals from other nodes. */
  public MapCache() {
    this(() -> ClusterView.EMPTY);
  }

  /**
   * A cache that also follows this node's own view of the cluster.
   *
   * @param source this node's current view; it is called often, and must return the same object
   *     until the view changes
   */
  public MapCache(Supplier<ClusterView> source) {
    this.source = source;
  }

  /**
   * Whether the operator has declared the disk of every worker as encrypted. Removed workers need
   * no such declaration. Implements {@link io.kittenfs.keys.ClusterKeys#areDisksEncrypted}.
   */
  public boolean areDisksEncrypted() {
    List<Member> members = source.get().members();
    return members.stream().allMatch(member -> member.removed() || member.encrypted())
        && members.stream().anyMatch(Member::encrypted);
  }

  /** The gate of a rolling upgrade, as this node's view shows it. */
  public UpgradeGate upgradeGate() {
    return () -> Releases.isUpgraded(source.get().format());
  }

  /** Implements {@link io.kittenfs.keys.ClusterKeys#disksNotYetEncrypted}. */
  public List<Integer> disksNotYetEncrypted() {
    List<Member> present = source.get().members().stream().filter(it -> !it.removed()).toList();
    return present.stream().noneMatch(Member::encrypted)
        ? List.of()
        : present.stream().filter(it -> !it.encrypted()).map(Member::index).toList();
  }

  // The source returns a new object only when the view changes, so comparing references is enough.
  @SuppressWarnings("ReferenceEquality")
  private MapSnapshot snapshot() {
    ClusterView view = source.get();
    if (view != lastLearnedView) {
      learn(ClusterMap.of(view));
      lastLearnedView = view;
    }
    return snapshot.get();
  }

  /** Merges the newer parts of a map into the cache. Returns whether the cache changed. */
  public boolean learn(ClusterMap map) {
    Map<Integer, NodeAddress> workers = map.addresses();
    SlotTable table = map.table();
    return change(before -> {
      boolean isOlder = map.version() < before.version();
      Map<Integer, NodeAddress> merged = new TreeMap<>(workers);
      if (isOlder) {
        merged.putAll(before.workers());
      }
      return new MapSnapshot(
          Math.max(before.version(), map.version()),
          merged,
          before.slots().merge(table),
          merge(before.groups(), map, isOlder));
    });
  }

  /**
   * Merges the groups of a map into the known ones. No group is dropped: ids are never reused, and
   * no slot refers to a dissolved group.
   */
  private static Map<Integer, KnownGroup> merge(
      Map<Integer, KnownGroup> knownGroups, ClusterMap map, boolean isMapOlder) {
    Map<Integer, KnownGroup> merged = new TreeMap<>(knownGroups);
    map.groups()
        .forEach((id, told) ->
            merged.merge(
                id,
                KnownGroup.of(told),
                (old, fresh) -> isMapOlder ? old.mergeOlder(fresh) : fresh.mergeOlder(old)));
    return merged;
  }

  /**
   * Learns the owner of a slot from the refusal of a worker that does not own it. Returns whether
   * the cache changed.
   *
   * @param newRoute the group that took the slot, and the worker that leads it
   */
  public boolean learnOwner(int slot, SlotRoute newRoute) {
    return change(before -> {
      if (newRoute.epoch() <= before.slots().epoch(slot)) {
        return before;
      }
      Map<Integer, NodeAddress> workers = new TreeMap<>(before.workers());
      // The refusing worker knows a newer epoch of the slot, so its address for the leader is
      // trusted, too.
      workers.put(newRoute.leader(), newRoute.address());
      SlotTable slots =
          before.slots().toBuilder().set(slot, newRoute.group(), newRoute.epoch()).build();
      // The refusal has no term. With term 0, any elected leader replaces this one.
      KnownGroup group = before.group(newRoute.group()).led(new Group.Leader(newRoute.leader(), 0));
      return new MapSnapshot(before.version(), workers, slots, before.groups())
          .with(newRoute.group(), group);
    });
  }

  /**
   * Learns the leader of a replicated group from one of its members. Returns whether the cache
   * changed, which it does unless a leader of that term or a higher one was known.
   *
   * @param group the id of the group
   * @param address the URL and identity of the leader; empty when they are not given
   */
  public boolean learnLeader(int group, Group.Leader leader, Optional<NodeAddress> address) {
    return change(before -> {
      KnownGroup after = before.group(group).led(leader);
      if (after.equals(before.group(group))) {
        return before;
      }
      Map<Integer, NodeAddress> workers = new TreeMap<>(before.workers());
      address.ifPresent(known -> workers.put(leader.worker(), known));
      return new MapSnapshot(before.version(), workers, before.slots(), before.groups())
          .with(group, after);
    });
  }

  /**
   * Learns the leader of a group from the refusal of a member that does not lead it. Returns
   * whether the cache changed.
   */
  public boolean learnLeader(int group, ProblemDocument refusal) {
    return learnLeader(group, AttemptResult.NotLeader.of(refusal));
  }

  public boolean learnLeader(int group, AttemptResult.NotLeader refusal) {
    return refusal.group() == group
        && refusal.leader().isPresent()
        && learnLeader(group, refusal.leader().get(), refusal.address());
  }

  private interface SnapshotUpdate {
    MapSnapshot apply(MapSnapshot before);
  }

  private boolean change(SnapshotUpdate change) {
    MapSnapshot before = snapshot.get();
    MapSnapshot after = change.apply(before);
    while (!snapshot.compareAndSet(before, after)) {
      before = snapshot.get();
      after = change.apply(before);
    }
    return !after.workers().equals(before.workers())
        || !after.slots().equals(before.slots())
        || !after.groups().equals(before.groups());
  }

  /** The route to a slot; empty while its owner, or the leader of that group, is unknown. */
  public Optional<SlotRoute> route(int slot) {
    MapSnapshot now = snapshot();
    int group = now.slots().group(slot);
    return now.leaderOf(group)
        .flatMap(leader -> route(now, group, now.slots().epoch(slot), leader));
  }

  /**
   * The route for a slot that, according to another node, this group owns under this epoch. It
   * leads to the group's leader or, while the leader is unknown, to a member that may know the
   * leader. Empty while no address is known.
   */
  public Optional<SlotRoute> routeTo(int group, long epoch) {
    MapSnapshot now = snapshot();
    return now.workersOf(group)
        .flatMap(worker -> route(now, group, epoch, worker).stream())
        .findFirst();
  }

  private static Optional<SlotRoute> route(MapSnapshot map, int group, long epoch, int worker) {
    return worker(map, worker).map(address -> new SlotRoute(group, epoch, worker, address));
  }

  private static Optional<NodeAddress> worker(MapSnapshot map, int index) {
    return Optional.ofNullable(map.workers().get(index));
  }

  /**
   * The id of the group that owns a slot, or {@link SlotTable#NO_OWNER}, as far as is known here.
   */
  public int group(int slot) {
    return snapshot().slots().group(slot);
  }

  /** The ids of the groups that own slots. */
  public Set<Integer> groups() {
    SlotTable slots = snapshot().slots();
    return IntStream.range(0, SlotTable.SLOTS)
        .map(slots::group)
        .filter(group -> group != SlotTable.NO_OWNER)
        .boxed()
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The ids of all groups that may own slots, including those that own none by this map. */
  public Set<Integer> allGroups() {
    MapSnapshot now = snapshot();
    Set<Integer> all = new TreeSet<>();
    now.groups().forEach((id, group) -> addIfHasWorkers(all, id, group));
    now.workers().keySet().forEach(worker -> all.add(Group.solo(worker).id()));
    return all;
  }

  private static void addIfHasWorkers(Set<Integer> groups, int id, KnownGroup group) {
    if (!group.workers().isEmpty()) {
      groups.add(id);
    }
  }

  /** The URL and identity of the worker that leads a group; empty when unknown. */
  public Optional<NodeAddress> leader(int group) {
    MapSnapshot now = snapshot();
    return now.leaderOf(group).flatMap(index -> worker(now, index));
  }

  /** The workers that may answer for a group and whose address is known, its leader first. */
  public List<GroupMember> members(int group) {
    MapSnapshot now = snapshot();
    Optional<Integer> leader = now.leaderOf(group);
    return now.workersOf(group)
        .flatMap(worker ->
            worker(now, worker)
                .map(address ->
                    new GroupMember(
                        group,
                        worker,
                        address,
                        leader.filter(index -> index.equals(worker)).isPresent()))
                .stream())
        .toList();
  }

  /** The URLs and identities of all workers by index; a copy. */
  public Map<Integer, NodeAddress> workers() {
    return new TreeMap<>(snapshot().workers());
  }
}
