package io.kittenfs.master.health;

import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.membership.MemberFacts;
import io.kittenfs.model.SlotTable;
import io.kittenfs.wire.DiskLoad;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Estimates how many more bytes of values a cluster can store, with its present copies. */
final class UsableSpace {
  private UsableSpace() {}

  /** Workers that cannot name their disks are taken to share one if the sizes are equal. */
  private record Disk(String host, String fileSystem) {
    static Disk of(MemberFacts worker) {
      return new Disk(
          worker.member().address().url().host(),
          worker.load().map(DiskLoad::disk).orElse(worker.disk().total() + " bytes"));
    }
  }

  /**
   * @param worker the index of a worker on the disk that fills first
   */
  record Limit(long bytes, int worker) {}

  /**
   * Values spread evenly over the slots, so the disk that fills first decides. Empty if no disk is
   * known.
   */
  static Optional<Limit> of(ClusterFacts facts) {
    return facts.members().values().stream()
        .filter(worker -> worker.disk() != null && facts.slotsOn(worker.index()) > 0)
        .collect(Collectors.groupingBy(Disk::of))
        .values()
        .stream()
        .map(workers -> limit(facts, workers))
        .min(Comparator.comparingLong(Limit::bytes).thenComparing(Limit::worker));
  }

  private static Limit limit(ClusterFacts facts, List<MemberFacts> workers) {
    int slots = workers.stream().mapToInt(worker -> facts.slotsOn(worker.index())).sum();
    return new Limit(
        (long) ((double) room(workers) * SlotTable.SLOTS / slots), workers.get(0).index());
  }

  /** Without the space of values that are kept for undo, since some of those may be held. */
  private static long room(List<MemberFacts> workers) {
    return workers.stream()
        .map(MemberFacts::disk)
        .mapToLong(disk -> Math.max(0, disk.free() - disk.minFree()))
        .min()
        .orElseThrow();
  }
}
