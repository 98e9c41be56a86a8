package io.kittenfs.worker.registration;

import io.kittenfs.model.cluster.Member;
import io.kittenfs.tls.CertificateEnd;
import io.kittenfs.wire.cluster.DiskReport;
import io.kittenfs.wire.cluster.GroupReport;
import io.kittenfs.wire.cluster.MoveProgress;
import io.kittenfs.wire.cluster.Reach;
import io.kittenfs.wire.cluster.SlotReport;
import io.kittenfs.wire.cluster.Traffic;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * A worker's report to the master about its part of the cluster. Immutable.
 *
 * @param slots the slots of its solo group; null while its store is closed
 * @param moves the progress of its moves; null while it has none
 * @param vote how it takes part in replicated groups; null while it cannot
 * @param groups its copies of replicated groups
 * @param version version of its program; null when not reported
 * @param disk how full its disk is; null when not reported
 * @param traffic the requests for keys that it has answered; null when not reported
 * @param endingCertificates its certificates that end soon; null when not reported
 * @param zone its {@code --zone}; null without one
 * @param reach which other members of its groups it can call; null without any
 */
@RecordBuilder
public record WorkerReport(
    SlotReport slots,
    MoveProgress moves,
    Member.Vote vote,
    List<GroupReport> groups,
    String version,
    DiskReport disk,
    Traffic traffic,
    List<CertificateEnd> endingCertificates,
    String zone,
    Reach reach)
    implements WorkerReportBuilder.With {
  /** The report of a worker that has no part of a cluster. */
  public static final WorkerReport NONE =
      new WorkerReport(null, null, null, List.of(), null, null, null, null, null, null);

  /** Copies the lists. */
  public WorkerReport {
    groups = List.copyOf(groups);
    endingCertificates = endingCertificates == null ? List.of() : List.copyOf(endingCertificates);
  }

  /** The report of a worker that stops: it no longer answers for any slots. */
  WorkerReport stopping() {
    List<GroupReport> copies = groups.stream().map(GroupReport::withoutSlots).toList();
    return with().slots(null).moves(null).groups(copies).reach(null).build();
  }
}
