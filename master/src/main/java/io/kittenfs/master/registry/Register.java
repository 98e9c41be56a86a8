package io.kittenfs.master.registry;

import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.wire.RejectionReason;
import io.kittenfs.wire.Releases;
import io.kittenfs.wire.cluster.DiskFault;
import io.kittenfs.wire.cluster.GroupReport;
import io.kittenfs.wire.cluster.Heartbeat;
import java.util.Objects;
import java.util.UUID;

/**
 * Registers a worker, or updates its record. Applying it again changes nothing. The registry takes
 * over what it does not know yet from the worker's view of the cluster.
 *
 * @param silentProcess the earlier process of this worker that a probe found to be gone; null when
 *     none was probed
 * @param mayAssign whether new workers may get an index; false during the grace period
 * @param freshCluster the id of the cluster if this worker is its first
 */
public record Register(
    Heartbeat heartbeat, String silentProcess, boolean mayAssign, UUID freshCluster)
    implements RegistryCommand<RegisterOutcome> {

  @Override
  public Applied<RegisterOutcome> applyTo(RegistrySnapshot snapshot) {
    ClusterRow cluster = snapshot.cluster();
    checkSameCluster(cluster);
    MemberRecord known = snapshot.memberOf(heartbeat.uuid());
    if (known != null && isAnotherProcess(known)) {
      if (heartbeat.incarnation() < known.incarnation()) {
        throw supersededError(known);
      }
      if (!known.process().equals(silentProcess)) {
        return snapshot.answer(new RegisterOutcome.Probe(known.url(), known.process()));
      }
      if (heartbeat.incarnation() == known.incarnation() || lacksLastKnownStart(known)) {
        throw supersededError(known);
      }
    }
    boolean joins = known == null && isNew();
    if (joins && !mayAssign && snapshot.reservedFor(heartbeat.url()) == null) {
      return snapshot.answer(new RegisterOutcome.Wait());
    }
    checkNotRemoved(snapshot);
    RegistrySnapshot told = ViewAdoption.adopt(snapshot, heartbeat.view());
    // The worker's view may have shown only now that it was removed.
    checkNotRemoved(told);
    Releases.requireReadsCluster(
        heartbeat.url(), heartbeat.format(), told.cluster().reachedFormat());
    int index = indexFor(told);
    RegistrySnapshot after =
        raiseFormat(
            recordSlotClaims(
                recordGroupReports(
                    recordWorker(joins ? markReplacedWorkers(told) : told, index), index),
                index));
    // Members are compared too, because a worker's record has more than the view shows, such as its
    // process.
    if (!after.members().equals(snapshot.members())
        || !after.view().equals(snapshot.view())
        || heartbeat.view().version() > cluster.version()
        || !cluster.settled()) {
      long version =
          ClusterRow.nextVersion(Math.max(cluster.version(), heartbeat.view().version()));
      after =
          after.with(
              after.cluster().withSettledClusterId(clusterIdToUse(cluster)).withVersion(version));
    }
    return (joins ? after.with(after.rebalance().reactivated()) : after)
        .answer(new RegisterOutcome.Registered(index));
  }

  /**
   * The cluster reaches a format once each of its workers has reported that format to any master.
   */
  private static RegistrySnapshot raiseFormat(RegistrySnapshot snapshot) {
    Integer common =
        Releases.commonFormat(
            snapshot.workers().stream()
                .mapToInt(it -> snapshot.members().get(it.index()).format()));
    return snapshot.with(snapshot.cluster().withFormatAtLeast(common));
  }

  /**
   * Marks as replaced each voting worker whose address this new worker now has, or whose disk it
   * reports as replaced.
   */
  private RegistrySnapshot markReplacedWorkers(RegistrySnapshot snapshot) {
    RegistrySnapshot after = snapshot;
    for (Member worker : snapshot.workers()) {
      if ((worker.url().equals(heartbeat.url()) || isDiskReplaced(worker))
          && worker.voting().isPresent()) {
        after = after.with(snapshot.requireWorker(worker.index()).asReplaced());
      }
    }
    return after;
  }

  private boolean isDiskReplaced(Member worker) {
    return heartbeat.disk() != null
        && heartbeat.disk().faults().stream()
            .anyMatch(fault ->
                fault.cause() == DiskFault.Cause.REPLACED
                    && Objects.equals(fault.worker(), worker.index()));
  }

  /**
   * A registration needs the acting master only if it gives the worker a new or different index.
   */
  @Override
  public boolean isDecision(RegistrySnapshot snapshot) {
    MemberRecord known = ViewAdoption.adopt(snapshot, heartbeat.view()).memberOf(heartbeat.uuid());
    return known == null || (heartbeat.index() != null && heartbeat.index() != known.index());
  }

  private boolean isAnotherProcess(MemberRecord registeredMember) {
    return registeredMember.process() != null
        && !registeredMember.process().equals(heartbeat.process());
  }

  /**
   * Whether the start history in the worker's directory lacks the last start that the registry
   * knows. The directory is then an older copy, even if it has a higher count of starts.
   */
  private boolean lacksLastKnownStart(MemberRecord registeredMember) {
    return heartbeat.starts() != null
        && !heartbeat
            .starts()
            .containsStart(registeredMember.incarnation(), registeredMember.process());
  }

  private boolean isNew() {
    return heartbeat.index() == null || heartbeat.view().cluster() == null;
  }

  private UUID clusterIdToUse(ClusterRow cluster) {
    UUID theirs = heartbeat.view().cluster();
    if (theirs != null && !cluster.settled()) {
      return theirs;
    }
    return cluster.cluster() == null ? freshCluster : cluster.cluster();
  }

  private int indexFor(RegistrySnapshot snapshot) {
    MemberRecord known = snapshot.memberOf(heartbeat.uuid());
    Integer claimed = heartbeat.index();
    if (known != null && (claimed == null || claimed == known.index())) {
      return known.index();
    }
    if (claimed == null) {
      MemberRecord reserved = snapshot.reservedFor(heartbeat.url());
      return reserved == null ? ReserveIndex.nextIndex(snapshot) : reserved.index();
    }
    checkIndexFree(snapshot.members().get(claimed));
    return claimed;
  }

  private void checkIndexFree(MemberRecord member) {
    if (member == null || (member.isReservation() && member.url().equals(heartbeat.url()))) {
      return;
    }
    String holder =
        member.isReservation()
            ? "is reserved for the disk at " + member.url()
            : member.removed()
                ? "belonged to a disk that was removed"
                : "belongs to the disk at " + member.url();
    throw new RegistrationRefusedException(
        RejectionReason.INDEX_TAKEN,
        "Index "
            + member.index()
            + " "
            + holder
            + ", so this disk cannot register; it keeps serving and trying. To let it join"
            + " as a new disk, start it with an empty data directory, and clone its old keys.");
  }

  /**
   * Records the worker under its index. A worker that claims another index than its present one
   * loses the present one: the index on its disk wins.
   */
  private RegistrySnapshot recordWorker(RegistrySnapshot snapshot, int index) {
    MemberRecord known = snapshot.memberOf(heartbeat.uuid());
    MemberRecord taken =
        MemberRecord.fromHeartbeat(index, heartbeat, snapshot.members().get(index));
    return known == null || known.index() == index
        ? snapshot.with(taken)
        : snapshot.with(known.tombstone()).with(taken);
  }

  /** Records the worker's reports on its copies of replicated groups. */
  private RegistrySnapshot recordGroupReports(RegistrySnapshot snapshot, int index) {
    RegistrySnapshot after = snapshot;
    for (GroupReport report : heartbeat.groups()) {
      GroupRow before = after.groupRow(report.group()).orElse(null);
      if (before != null) {
        GroupRow row = before.afterReport(index, heartbeat.voter(), report);
        after = after.with(PreferredLeaders.withLeastLoadedLeader(row, before.group(), after));
      }
    }
    return after;
  }

  /**
   * Merges the worker's slot table into the registry, and records the slots that it claims for the
   * groups that it leads.
   */
  private RegistrySnapshot recordSlotClaims(RegistrySnapshot snapshot, int index) {
    SlotAssignments slots = snapshot.slots().mergedWith(heartbeat.view().slots());
    for (var report : snapshot.trustedSlotReports(index, heartbeat).entrySet()) {
      slots = slots.afterReport(report.getKey(), report.getValue());
    }
    return snapshot.with(slots);
  }

  private void checkNotRemoved(RegistrySnapshot snapshot) {
    MemberRecord member =
        heartbeat.index() == null ? null : snapshot.members().get(heartbeat.index());
    if (member != null && member.removed() && heartbeat.uuid().equals(member.uuid())) {
      throw new RegistrationRefusedException(
          RejectionReason.REMOVED,
          "Disk "
              + member.index()
              + " was removed from the store, so it must stop. To let this machine join again,"
              + " give it an empty data directory; to read the old keys, run kittenfs worker"
              + " on the old one without --master.");
    }
  }

  private void checkSameCluster(ClusterRow cluster) {
    UUID theirs = heartbeat.view().cluster();
    if (cluster.settled() && theirs != null && !theirs.equals(cluster.cluster())) {
      throw new RegistrationRefusedException(
          RejectionReason.OTHER_CLUSTER,
          "This disk belongs to store "
              + theirs
              + ", this server to "
              + cluster.cluster()
              + ". "
              + NodeIdentity.HOW_TO_JOIN);
    }
  }

  private static RegistrationRefusedException supersededError(MemberRecord registeredMember) {
    return new RegistrationRefusedException(
        RejectionReason.SUPERSEDED,
        "A later start of this disk's data directory has registered as index "
            + registeredMember.index()
            + " at "
            + registeredMember.url()
            + ". This one is an old process, or uses a copy or a backup of the directory,"
            + " and must stop. With three copies, start it on an empty directory, which gets"
            + " the data from the others. If the other is lost for good and this is the only"
            + " copy, DELETE /clear on the server in charge and start this one again.");
  }
}
