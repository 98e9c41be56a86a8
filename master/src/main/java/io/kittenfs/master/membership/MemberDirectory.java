package io.kittenfs.master.membership;

import io.kittenfs.master.registry.Registry;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.tasks.Mutex;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.wire.cluster.GroupReport;
import io.kittenfs.wire.cluster.Heartbeat;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The workers of the cluster and their states. Safe for use by many threads. */
public final class MemberDirectory {
  private final Registry registry;
  private final Liveness liveness;
  private final StalledReplicas stalled = new StalledReplicas();
  private final Mutex changeLock;
  private final Supplier<UUID> newUuid;
  private final AtomicInteger repliesSinceClocksRefresh = new AtomicInteger(Member.MAX_INDEX);
  private volatile Clocks recentClocks;
  private volatile String session;

  /**
   * Lists the workers of a registry.
   *
   * @param liveness the workers' heartbeats
   * @param newUuid creates the ids of sessions
   */
  public MemberDirectory(
      Registry registry, Liveness liveness, Supplier<UUID> newUuid, Scheduler scheduler) {
    this.changeLock = new Mutex(scheduler);
    this.registry = registry;
    this.liveness = liveness;
    this.newUuid = newUuid;
    this.session = newUuid.get().toString();
  }

  /** The id of this master's session, which changes with each start and each clear. */
  public String session() {
    return session;
  }

  /** The current state of the worker with this index; empty when there is none. */
  public Optional<MemberFacts> member(int index) {
    return registry.snapshot().worker(index).map(liveness::of);
  }

  /** The current state of all workers. */
  Stream<MemberFacts> members() {
    return liveness.of(registry.snapshot().workers());
  }

  /**
   * Returns the current facts without locking, so they may show a change of several steps that is
   * only partly done.
   */
  public ClusterFacts facts() {
    String now = session;
    RegistrySnapshot snapshot = registry.snapshot();
    SortedMap<Integer, MemberFacts> members = new TreeMap<>();
    liveness.of(snapshot.workers()).forEach(worker -> members.put(worker.index(), worker));
    return new ClusterFacts(now, snapshot, members, Clocks.of(members.values()));
  }

  /**
   * The current facts, never between two steps of a change that is made with {@link #atomically}.
   */
  public ClusterFacts factsUnderChangeLock() {
    return atomically(this::facts);
  }

  /**
   * Runs a change of several steps under a lock, so that {@link #factsUnderChangeLock} sees all of
   * the steps or none. Other callers wait for that lock, so the steps may wait for the registry's
   * log but for nothing slower.
   */
  <R> R atomically(Supplier<R> steps) {
    return changeLock.call(steps);
  }

  /** Records a heartbeat of a worker, with its reports on slots and groups. */
  void recordHeartbeat(int index, Heartbeat heartbeat) {
    Heartbeat marked =
        stalled.markStalledCopies(
            index, heartbeat, group -> leaderReportOf(group, heartbeat.voter()), liveness.now());
    RegistrySnapshot now = registry.snapshot();
    Set<Integer> memberOf = now.groupsOf(heartbeat.voter());
    Map<Integer, Optional<GroupReport>> leaders = new HashMap<>();
    for (int group : memberOf) {
      if (now.view().slots().slotCountOf(group) > 0) {
        leaders.put(group, now.view().group(group).flatMap(this::leaderReportOf));
      }
    }
    liveness.recordHeartbeat(index, marked, memberOf, leaders);
  }

  /** The report of the leader of a group that has this member. */
  private Optional<GroupReport> leaderReportOf(int group, PeerId member) {
    return registry
        .snapshot()
        .view()
        .group(group)
        .filter(known -> member != null && known.peers().contains(member))
        .flatMap(this::leaderReportOf);
  }

  private Optional<GroupReport> leaderReportOf(Group group) {
    return group
        .leader()
        .flatMap(this::member)
        .flatMap(leader -> leader.reportIfUp(group.id()))
        .filter(GroupReport::leads);
  }

  /** Forgets all heartbeats, and begins a new session. */
  void reset() {
    session = newUuid.get().toString();
    liveness.reset();
  }

  /** Whether the worker with this uuid is up, regardless of which process sends its heartbeats. */
  boolean isUp(UUID worker) {
    return members()
        .filter(known -> known.member().uuid().equals(worker))
        .anyMatch(known -> known.state() == MemberState.UP);
  }

  /** The worker at this address that is not down. */
  Optional<Member> atAddress(String url) {
    return members()
        .filter(known -> known.state() != MemberState.DOWN)
        .map(MemberFacts::member)
        .filter(member -> member.url().equals(url))
        .findFirst();
  }

  /**
   * The clocks of the workers that are not down, possibly a few heartbeats old. Computing the
   * median reads all clocks, and the median hardly changes between two heartbeats.
   */
  public Clocks recentClocks() {
    if (repliesSinceClocksRefresh.getAndIncrement() * 16 >= registry.snapshot().workers().size()) {
      recentClocks = Clocks.of(members().toList());
      repliesSinceClocksRefresh.set(1);
    }
    return recentClocks;
  }

  /** The workers that are down, by index, each with the time of its last heartbeat. */
  public Map<Integer, Instant> lastHeartbeatOfDownWorkers() {
    Map<Integer, Instant> down = new HashMap<>();
    liveness
        .factsOfDownWorkers(registry.snapshot().workers())
        .forEach(known -> known.downSince().ifPresent(last -> down.put(known.index(), last)));
    return down;
  }
}
