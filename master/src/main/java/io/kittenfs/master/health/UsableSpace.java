package io.kittenfs.master.health;

import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.membership.MemberFacts;
import io.kittenfs.model.SlotTable;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Estimates how many more bytes of values a cluster can store, with its present copies. */
final class UsableSpace {
  private UsableSpace() {}

  /** Workers on one host are taken to share a disk if theirs have the same size. */
  private record Disk(String host, long total) {}

  /**
   * Values spread evenly over the slots, so the disk that fills first decides. Empty if no disk is
   * known.
   */
  static Optional<Long> of(ClusterFacts facts) {
    return facts.members().values().stream()
        .filter(worker -> worker.disk() != null && slots(facts, worker) > 0)
        .collect(
            Collectors.groupingBy(
                worker -> new Disk(worker.member().address().url().host(), worker.disk().total())))
        .values()
        .stream()
        .map(
            workers ->
                (long)
                    ((double) room(workers)
                        * SlotTable.SLOTS
                        / workers.stream().mapToInt(worker -> slots(facts, worker)).sum()))
        .min(Comparator.naturalOrder());
  }

  private static int slots(ClusterFacts facts, MemberFacts worker) {
    return facts.groups().stream()
        .filter(group -> group.members().contains(worker.index()))
        .mapToInt(group -> facts.table().count(group.id()))
        .sum();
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
