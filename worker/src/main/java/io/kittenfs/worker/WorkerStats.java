package io.kittenfs.worker;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kittenfs.model.cluster.SpaceUse;
import io.kittenfs.store.StoreStats;
import io.kittenfs.store.database.SlotStatus;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.wire.cluster.CacheStats;
import io.kittenfs.wire.cluster.GroupStatus;
import java.time.Instant;
import java.util.List;

/**
 * The answer to {@code GET /stats}. Figures of a store that is closed are null.
 *
 * @param index the worker's index; null while it has none
 * @param state {@code open} or {@code closed}
 * @param url URL under which other nodes reach the worker
 * @param registration state of the registration with its master; null without a master
 * @param version the version of the program
 * @param engine implementation of LevelDB: {@code native} or {@code java}
 * @param fsync when writes reach the disk
 * @param startedAt when the process started to serve
 * @param uptimeSeconds how long ago that was
 * @param diskFree free bytes on the disk of its data directory
 * @param diskTotal size of this disk in bytes
 * @param space what takes the space there
 * @param corrupt damaged values on this disk that have no other copy
 * @param openStreams requests that use the store now
 * @param nodeLocal figures of the node-local keys
 * @param cluster figures of the keys of the cluster
 * @param replicas how many copies of each value the cluster should have
 * @param clockSkewMs how far its clock is ahead of the median of the workers' clocks, in
 *     milliseconds; null while that is not known
 * @param groups state of this worker's copy of each replicated group; omitted when it has none
 */
record WorkerStats(
    Integer index,
    String state,
    String url,
    String registration,
    String version,
    String engine,
    String fsync,
    Instant startedAt,
    long uptimeSeconds,
    long diskFree,
    long diskTotal,
    SpaceUse space,
    CacheStats cache,
    long corrupt,
    int openStreams,
    @JsonUnwrapped NodeLocal nodeLocal,
    @JsonUnwrapped Cluster cluster,
    int replicas,
    Long clockSkewMs,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ReplicaStats> groups) {

  /**
   * Figures of a copy of a replicated group.
   *
   * @param status its state
   * @param logBytes size of its log on the disk; 0 while it is closed
   * @param divergentSlots in how many slots copies of the group differed when this worker last
   *     compared them as the leader
   */
  record ReplicaStats(@JsonUnwrapped GroupStatus status, long logBytes, int divergentSlots) {}

  /**
   * Figures of the store of node-local keys.
   *
   * @param keys how many there are
   * @param bytes total size of their values
   * @param workerSize bytes that the store occupies on the disk
   * @param openIterators snapshots that are being read
   * @param pendingBlobDeletes files of large values that are waiting to be deleted
   * @param pendingSweeps cleared or replaced contents whose space is being freed
   */
  record NodeLocal(
      Long keys,
      Long bytes,
      Long workerSize,
      Integer openIterators,
      Long pendingBlobDeletes,
      Integer pendingSweeps) {
    static final NodeLocal CLOSED = new NodeLocal(null, null, null, null, null, null);

    static NodeLocal of(StoreStats store) {
      return new NodeLocal(
          store.keys(),
          store.bytes(),
          store.diskBytes(),
          store.openIterators(),
          store.pendingBlobDeletes(),
          store.pendingSweeps());
    }
  }

  /**
   * Figures of the store of the solo group's cluster keys.
   *
   * @param clusterKeys keys that this worker owns
   * @param clusterBytes total size of their values
   * @param slotsOwned slots that this worker owns
   * @param slotsReleased slots given up and not yet confirmed by their new owner
   * @param slotsImporting slots that are being received
   */
  record Cluster(
      Long clusterKeys,
      Long clusterBytes,
      Integer slotsOwned,
      Integer slotsReleased,
      Integer slotsImporting) {
    static final Cluster CLOSED = new Cluster(null, null, null, null, null);

    static Cluster of(List<SlotStatus> slots) {
      List<SlotStatus> owned = slots.stream().filter(slot -> slot.role().isOwner()).toList();
      return new Cluster(
          owned.stream().mapToLong(SlotStatus::keys).sum(),
          owned.stream().mapToLong(SlotStatus::bytes).sum(),
          owned.size(),
          count(slots, SlotRole.RELEASED),
          count(slots, SlotRole.IMPORTING));
    }

    private static int count(List<SlotStatus> slots, SlotRole role) {
      return (int) slots.stream().filter(slot -> slot.role() == role).count();
    }
  }
}
