package io.kittenfs.worker.groups;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.log.LogStatus;
import io.kittenfs.model.cluster.Configuration;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.store.Store;
import io.kittenfs.store.StoreStats;
import io.kittenfs.store.database.SlotOverview;
import io.kittenfs.store.database.SlotStatus;
import io.kittenfs.store.record.Checkpoint;
import io.kittenfs.text.WireName;
import io.kittenfs.wire.cluster.GroupReport;
import io.kittenfs.wire.cluster.GroupStatus;
import io.kittenfs.wire.cluster.ReplicaContents;
import io.kittenfs.wire.cluster.ReplicaDigest;
import io.kittenfs.worker.groups.lifecycle.ReplicaSpace;
import java.util.Optional;

/** Describes this worker's copy of a group to other nodes. */
public final class ReplicaReports {
  private ReplicaReports() {}

  /**
   * The state of a copy.
   *
   * @param group the id of the group
   * @param store the store of the copy
   */
  public static GroupStatus status(int group, Store store) {
    // The log is read first, because a missing file is counted before the log shows its entry as
    // applied.
    LogStatus log = store.logStatus();
    return new GroupStatus(
        group,
        WireName.of(log.role()),
        log.term(),
        log.leader().isPresent() ? log.leader().getAsInt() : null,
        log.applied(),
        log.committed(),
        log.leaseMillis(),
        store.missingBlobs());
  }

  /** A summary of a copy's contents. */
  public static ReplicaContents contents(Replica replica) {
    return new ReplicaContents(
        replica.group().uuid(), replica.applyIfOpen(ReplicaReports::stored).orElse(null), null);
  }

  private static ReplicaContents.StoredDataSummary stored(Store opened) {
    StoreStats stats = opened.stats();
    SlotOverview slots = opened.slots().overview();
    return new ReplicaContents.StoredDataSummary(
        stats.keys(),
        stats.bytes(),
        opened.lastChange(),
        slots.owned(),
        slots.all().stream()
            .filter(SlotStatus::mayBeArrivingAtPeer)
            .map(SlotStatus::slot)
            .toList());
  }

  /**
   * The digests of a copy's data at a checkpoint, and known damage.
   *
   * @throws KittenException NOT_FOUND while it has neither, UNAVAILABLE while it is closed
   */
  public static ReplicaDigest digest(Replica replica, long checkpoint) {
    Optional<Checkpoint> reached =
        replica.applyIfOpen(opened -> opened.checkpoint(checkpoint)).flatMap(found -> found);
    Optional<String> damage = replica.damage();
    if (reached.isEmpty() && damage.isEmpty()) {
      throw replica.isOpen()
          ? new KittenException(
              ErrorCode.NOT_FOUND,
              "This copy has not reached that checkpoint, or has restarted since.")
          : new KittenException(ErrorCode.UNAVAILABLE, "This copy is closed.");
    }
    return new ReplicaDigest(
        reached.map(Checkpoint::rest).orElse(null),
        reached.map(Checkpoint::slots).orElse(null),
        damage.orElse(null));
  }

  /**
   * The report about a closed copy.
   *
   * @param lastStatus its state when it was closed
   * @param problem why it is closed; null if that was requested
   * @param lackOfSpaceMessage why the disk has no room for copies ({@link ReplicaSpace#problem});
   *     empty if it has
   */
  static GroupReport ofClosed(
      Group group,
      GroupStatus lastStatus,
      String problem,
      Optional<String> lackOfSpaceMessage,
      Configuration committedMembers,
      boolean isResyncing) {
    return new GroupReport(
        group.id(),
        lastStatus.term(),
        null,
        lastStatus.applied(),
        lastStatus.missingBlobs(),
        lackOfSpaceMessage.orElse(problem == null ? GroupStatus.CLOSED : problem),
        committedMembers,
        false,
        0,
        problem != null && lackOfSpaceMessage.isEmpty() && !isResyncing,
        isResyncing,
        group.uuid());
  }
}
