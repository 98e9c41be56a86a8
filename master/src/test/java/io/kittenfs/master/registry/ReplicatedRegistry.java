package io.kittenfs.master.registry;

import io.kittenfs.fixture.Samples;
import io.kittenfs.master.registry.placement.BootstrapMap;
import io.kittenfs.master.registry.placement.CreateGroups;
import io.kittenfs.master.registry.placement.SetReplicas;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.wire.cluster.GroupReport;
import io.kittenfs.wire.cluster.SlotReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/** The registry of a cluster with three copies, and its workers. */
public final class ReplicatedRegistry {
  public static final int FIRST = 65_536;

  public final RegistryFixture master = new RegistryFixture();
  final List<FakeMember> workers = new ArrayList<>();

  ReplicatedRegistry() {
    this(3);
  }

  ReplicatedRegistry(int copies) {
    master.apply(new SetReplicas(copies));
  }

  /**
   * Creates three workers and three groups. Each group's leader has claimed a third of the slots.
   */
  public static ReplicatedRegistry withSlots() {
    ReplicatedRegistry cluster = new ReplicatedRegistry();
    cluster.join(3);
    require(cluster.create(List.of(0, 1, 2)));
    for (int worker = 0; worker < 3; worker++) {
      cluster.lead(worker, FIRST + worker, 1, List.of());
    }
    require(
        cluster.master.apply(
            new BootstrapMap(new TreeSet<>(List.of(FIRST, FIRST + 1, FIRST + 2)))));
    for (int worker = 0; worker < 3; worker++) {
      cluster.lead(worker, FIRST + worker, 1, cluster.assigned(FIRST + worker));
    }
    cluster.register();
    require(cluster.master.slots().isComplete());
    return cluster;
  }

  private static void require(boolean condition) {
    if (!condition) {
      throw new AssertionError("the cluster did not come about");
    }
  }

  /** Adds workers that can vote. */
  public void join(int count) {
    for (int each = 0; each < count; each++) {
      FakeMember worker = new FakeMember("http://worker-" + workers.size() + ":1");
      worker.register(master);
      int index = worker.index;
      worker.vote =
          new Member.Vote(new PeerId(index, String.format("%08x", index)), 5000 + index, 1);
      worker.register(master);
      workers.add(worker);
    }
    register();
  }

  /** Sends a heartbeat of every worker. */
  void register() {
    workers.forEach(worker -> worker.register(master));
  }

  boolean create(List<Integer> indices) {
    List<UUID> names = Stream.generate(UUID::randomUUID).limit(indices.size()).toList();
    return master.apply(new CreateGroups(0, indices, indices, names));
  }

  /** The slots of a group in the registry. */
  List<SlotRange> assigned(int group) {
    return master.slots().table().rangesOf(group);
  }

  public Group group(int id) {
    return master.view().group(id).orElseThrow();
  }

  GroupRow row(int id) {
    return master.snapshot().groups().stream()
        .filter(row -> row.group().id() == id)
        .findAny()
        .orElseThrow();
  }

  /** Sends a heartbeat of a worker that leads this group, without reports on others. */
  void lead(int worker, int group, long term, List<SlotRange> owned) {
    report(worker, Samples.groupReport(group, term, slots(group, owned), 10, 0, null));
  }

  static SlotReport slots(int group, List<SlotRange> owned) {
    return new SlotReport(owned, List.of(), List.of(), Set.of(), group);
  }

  /** Sends a heartbeat with this report, which replaces the worker's last one of the same group. */
  void report(int worker, GroupReport report) {
    FakeMember sender = workers.get(worker);
    sender.report(report);
    sender.register(master);
  }

  /** Whether registering the last heartbeat of each worker again would change nothing. */
  boolean isQuiet() {
    return workers.stream().allMatch(worker -> worker.isKnownTo(master));
  }
}
