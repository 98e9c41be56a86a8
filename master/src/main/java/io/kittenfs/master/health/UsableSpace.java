package io.kittenfs.master.health;

import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.membership.MemberFacts;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.wire.cluster.DiskLoad;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Estimates how many more bytes of values a cluster can store, with its present copies. */
final class UsableSpace {
  private UsableSpace() {}

  /**
   * Identifies storage that can fill up: a file system, or the part of one to which {@code
   * --capacity} limits a worker.
   */
  private record Disk(String host, String name) {}

  /** The free bytes of a disk, as one of its workers sees them. */
  private record WorkerFreeSpace(MemberFacts worker, Disk disk, long free) {
    /**
     * The free bytes above the worker's minimum. 0 if the worker reports a full disk, which can
     * happen in spite of free bytes, for example when no inodes are left.
     */
    long room() {
      return worker.disk().full() ? 0 : Math.max(0, free - worker.disk().minFree());
    }

    long roomUntilNearlyFull() {
      return worker.disk().nearlyFull() ? 0 : Math.max(0, room() - worker.disk().minFree());
    }
  }

  /**
   * @param worker the index of a worker on the disk that fills first
   */
  record SpaceLimit(long bytes, int worker) {}

  /**
   * Estimates how many more bytes the cluster can store. Values spread evenly over the slots, so
   * the disk that fills first sets the limit. Empty if no worker with slots has reported its disk.
   */
  static Optional<SpaceLimit> of(ClusterFacts facts) {
    return firstLimit(facts, WorkerFreeSpace::room);
  }

  /** As {@link #of}, but only until a disk begins to erase what it keeps for undo. */
  static Optional<Long> untilNearlyFull(ClusterFacts facts) {
    return firstLimit(facts, WorkerFreeSpace::roomUntilNearlyFull).map(SpaceLimit::bytes);
  }

  private static Optional<SpaceLimit> firstLimit(
      ClusterFacts facts, ToLongFunction<WorkerFreeSpace> room) {
    return facts.members().values().stream()
        .filter(worker -> worker.disk() != null && facts.slotCountOn(worker.index()) > 0)
        .flatMap(UsableSpace::freeSpacesOf)
        .collect(Collectors.groupingBy(WorkerFreeSpace::disk))
        .values()
        .stream()
        .map(shares -> limit(facts, shares, room))
        .min(Comparator.comparingLong(SpaceLimit::bytes).thenComparingInt(SpaceLimit::worker));
  }

  /**
   * A worker with a capacity is limited by its capacity, and by the file system that it may share
   * with others. Workers that cannot name their disks are assumed to share one if the sizes are
   * equal.
   */
  private static Stream<WorkerFreeSpace> freeSpacesOf(MemberFacts worker) {
    String host = worker.member().address().url().host();
    String name = worker.load().map(DiskLoad::disk).orElse(worker.disk().total() + " bytes");
    return Stream.concat(
        Stream.of(new WorkerFreeSpace(worker, new Disk(host, name), worker.disk().free())),
        worker.load().map(DiskLoad::beneath).stream()
            .map(whole -> new WorkerFreeSpace(worker, new Disk(host, whole.name()), whole.free())));
  }

  private static SpaceLimit limit(
      ClusterFacts facts, List<WorkerFreeSpace> shares, ToLongFunction<WorkerFreeSpace> room) {
    int slots = shares.stream().mapToInt(share -> facts.slotCountOn(share.worker().index())).sum();
    return new SpaceLimit(
        (long) ((double) usableBytesOnDisk(shares, room) * SlotTable.SLOTS / slots),
        shares.get(0).worker().index());
  }

  /**
   * The room on a disk. The space of values that are kept for undo is not counted as room, since
   * some of them may be held.
   */
  private static long usableBytesOnDisk(
      List<WorkerFreeSpace> shares, ToLongFunction<WorkerFreeSpace> room) {
    return shares.stream().mapToLong(room).min().orElseThrow();
  }
}
