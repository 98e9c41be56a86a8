package io.kittenfs.master.membership;

import io.kittenfs.fixture.Samples;
import io.kittenfs.master.registry.FakeMember;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistryFixture;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.registry.SavedFigures;
import io.kittenfs.master.registry.placement.BootstrapMap;
import io.kittenfs.master.registry.placement.CreateGroups;
import io.kittenfs.master.registry.placement.SetReplicas;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.wire.UsageStats;
import io.kittenfs.wire.cluster.DiskLoad;
import io.kittenfs.wire.cluster.DiskReport;
import io.kittenfs.wire.cluster.GroupReport;
import io.kittenfs.wire.cluster.Heartbeat;
import io.kittenfs.wire.cluster.MoveProgress;
import io.kittenfs.wire.cluster.MoveProgress.MovingSlot;
import io.kittenfs.wire.cluster.SlotReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The facts of a cluster without I/O: a registry in memory, and workers whose state a test sets.
 */
public final class ClusterFactsFixture {
  /** The id of the first replicated group. */
  public static final int FIRST_GROUP = Member.MAX_INDEX + 1;

  private static final SavedFigures FIGURES = new SavedFigures(UsageStats.NONE, Instant.EPOCH);

  private final RegistryFixture registry = new RegistryFixture();
  private final List<FakeMember> workers = new ArrayList<>();
  private final Map<Integer, MoveProgress> progress = new HashMap<>();
  private final Map<Integer, DiskReport> disks = new HashMap<>();
  private final SortedSet<Integer> pending = new TreeSet<>();
  private final SortedSet<Integer> late = new TreeSet<>();
  private final SortedSet<Integer> down = new TreeSet<>();
  private final SortedSet<Integer> closed = new TreeSet<>();
  private final Map<Integer, Map<Integer, Instant>> away = new HashMap<>();

  /** Creates workers with indices from 0, which are up and can take slots. No slot has an owner. */
  public ClusterFactsFixture(int count) {
    for (int index = 0; index < count; index++) {
      join();
    }
  }

  /**
   * Creates three workers with indices from 0, and three groups with all of them as members. Each
   * worker leads one group.
   */
  public static ClusterFactsFixture withThreeCopies() {
    ClusterFactsFixture cluster = new ClusterFactsFixture(0);
    cluster.apply(new SetReplicas(3));
    for (int index = 0; index < 3; index++) {
      cluster.join();
      cluster.vote(index, "0000000a");
    }
    boolean _ =
        cluster.apply(
            new CreateGroups(
                0,
                List.of(0, 1, 2),
                List.of(0, 1, 2),
                Stream.generate(UUID::randomUUID).limit(3).toList()));
    for (int index = 0; index < 3; index++) {
      for (int group = 0; group < 3; group++) {
        cluster.report(index, copy(FIRST_GROUP + group, index == group, 10, 0));
      }
    }
    return cluster;
  }

  /** A worker's report on its copy. */
  public static GroupReport copy(int group, boolean leads, long applied, long missingBlobs) {
    SlotReport slots =
        leads ? new SlotReport(List.of(), List.of(), List.of(), Set.of(), group) : null;
    return Samples.groupReport(group, 1, slots, applied, missingBlobs, null);
  }

  /** Adds a worker. */
  public void join() {
    join("http://worker-" + workers.size() + ":1");
  }

  /** Adds a worker with this address. */
  public void join(String url) {
    FakeMember worker = new FakeMember(url);
    worker.register(registry);
    workers.add(worker);
  }

  /** Gives a worker a new voting id. */
  public void vote(int index, String nonce) {
    FakeMember worker = workers.get(index);
    worker.vote = new Member.Vote(new PeerId(index, nonce), 5000 + index, 1);
    worker.register(registry);
  }

  /** Sends a heartbeat with this report, which replaces the worker's last one of the same group. */
  public void report(int index, GroupReport report) {
    FakeMember worker = workers.get(index);
    worker.report(report);
    worker.register(registry);
  }

  /** Sends a heartbeat that no longer reports a copy. */
  public void giveUp(int index, int group) {
    FakeMember worker = workers.get(index);
    worker.groups = worker.groups.stream().filter(last -> last.group() != group).toList();
    worker.register(registry);
  }

  /** The present heartbeat of a worker. */
  public Heartbeat heartbeat(int index) {
    return workers.get(index).heartbeat();
  }

  /** Marks a worker as up again. */
  public void up(int index) {
    down.remove(index);
  }

  /** Assigns all slots to these groups. */
  public void bootstrap(Integer... groups) {
    workers.forEach(worker -> worker.register(registry));
    var _ = registry.apply(new BootstrapMap(new TreeSet<>(List.of(groups))));
  }

  /** Claims the slots of a worker's group. */
  public void claim(int index) {
    workers.get(index).claimAll(registry);
  }

  /** Reports the slots of a worker's group as lost. */
  public void loseAll(int index) {
    workers.get(index).loseAll(registry);
  }

  /** Changes the registry. */
  public <R> R apply(RegistryCommand<R> command) {
    return registry.apply(command);
  }

  /** Marks a worker as not having reported yet. */
  public void pending(int index) {
    pending.add(index);
  }

  /** Marks the heartbeats of a worker as late. */
  public void late(int index) {
    late.add(index);
  }

  /** Marks a worker as down. */
  public void down(int index) {
    down.add(index);
  }

  /** Marks a worker as up with a closed store. */
  public void closed(int index) {
    closed.add(index);
  }

  /**
   * Marks copies of a worker as not taking part, each since the given time, by the id of the group.
   */
  public void away(int index, Map<Integer, Instant> since) {
    away.put(index, since);
  }

  /** Reports that a worker is moving a slot to a group. */
  public void sending(int index, int slot, int group) {
    progress.put(
        index, new MoveProgress(List.of(new MovingSlot(slot, group, 0, 0, 0)), 0, 0, 0, null));
  }

  /** Reports that a worker's disk, which has no data, has room for this many of its 1,000 bytes. */
  public void room(int index, long bytes) {
    DiskLoad load = new DiskLoad("data", "disk", 0, bytes, new TreeMap<>(), null);
    disks.put(
        index,
        new DiskReport(
            bytes, 1000, false, 0, false, false, null, 10, false, null, false, 0, load, null,
            null));
  }

  /** Reports this state of a worker's disk. */
  public void disk(int index, DiskReport disk) {
    disks.put(index, disk);
  }

  /** The current state of the registry. */
  public RegistrySnapshot snapshot() {
    return registry.snapshot();
  }

  /** The current facts. */
  public ClusterFacts facts() {
    SortedMap<Integer, MemberFacts> members = new TreeMap<>();
    RegistrySnapshot now = registry.snapshot();
    now.workers().forEach(member -> members.put(member.index(), facts(member)));
    return new ClusterFacts("session", now, members, Clocks.of(Map.of(), members.size()));
  }

  private MemberFacts facts(Member member) {
    int index = member.index();
    MemberState state =
        down.contains(index)
            ? MemberState.DOWN
            : pending.contains(index) || late.contains(index)
                ? MemberState.SUSPECT
                : MemberState.UP;
    Map<Integer, ReplicaAbsence> absences = new HashMap<>();
    away.getOrDefault(index, Map.of())
        .forEach((group, since) -> absences.put(group, new ReplicaAbsence(since, null, null)));
    Liveness.LastReport last =
        new Liveness.LastReport(
            moving(workers.get(index).heartbeat(), progress.get(index), disks.get(index)),
            closed.contains(index) ? null : Samples.slotReport(List.of()),
            FIGURES,
            absences,
            Map.of(),
            Instant.EPOCH,
            Instant.EPOCH,
            Instant.MIN);
    return new MemberFacts(
        member, state, pending.contains(index) ? null : last, FIGURES, Instant.EPOCH);
  }

  private static Heartbeat moving(Heartbeat last, MoveProgress moves, DiskReport disk) {
    return new Heartbeat(
        last.uuid(),
        last.process(),
        last.incarnation(),
        last.index(),
        last.url(),
        last.createdAt(),
        last.figures(),
        last.view(),
        last.heard(),
        last.slots(),
        moves,
        last.vote(),
        last.groups(),
        null,
        null,
        disk,
        null,
        null,
        null,
        null,
        null,
        null);
  }
}
