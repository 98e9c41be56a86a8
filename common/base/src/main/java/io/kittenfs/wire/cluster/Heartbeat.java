package io.kittenfs.wire.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.tls.CertificateEnd;
import io.kittenfs.wire.UsageStats;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The report that a worker sends to its master when it starts, and every second after that. It
 * serves as registration and as sign of life. Repeating it changes nothing.
 *
 * @param uuid the identity in the worker's data directory
 * @param process a random name of the running process, which distinguishes a copied directory from
 *     a restart
 * @param incarnation how often that data directory was started
 * @param index the index that the worker has on its disk; null while it has none
 * @param url the URL of the worker
 * @param createdAt when the data directory was created
 * @param figures how much the worker stores
 * @param view what the worker knows about its cluster; null when that is exactly the view that
 *     {@code heard} names, so that it need not be sent every second
 * @param heard the source of the worker's view; null when the view did not come from the last
 *     exchange of this process with a master
 * @param slots the report about the slots of a group that the worker leads; null while its store is
 *     closed
 * @param moves the progress of the worker's moves; null without orders
 * @param vote how the worker takes part in replicated groups; null, and not written, while it
 *     cannot
 * @param groups a report for each replicated group of which the worker has a copy; not written when
 *     there is none
 * @param clockOffsetMs the difference between the worker's wall clock and the master's steady
 *     clock, see {@link HeartbeatReply.Clock}, in milliseconds; null, and not written, while it is
 *     unknown, and without {@code heard}, which tells whose steady clock is meant
 * @param version the version of the worker's program; null, and not written, if unknown
 * @param disk the state of the worker's disk; null, and not written, if unknown
 * @param traffic the requests for keys that the process has answered; null, and not written, if
 *     unknown
 * @param starts the last starts of the data directory; null, and not written, once this one was
 *     accepted
 * @param format the newest format of data and commands that the worker reads; null if it reports
 *     none, and so is too old
 * @param zone the name of what fails together with the worker; null, and not written, for its host
 * @param reach which other members of its groups the worker can call; null, and not written,
 *     without such members
 * @param endingCertificates the certificates that end soon; not written when there is none
 */
@RecordBuilder
public record Heartbeat(
    UUID uuid,
    String process,
    long incarnation,
    Integer index,
    String url,
    Instant createdAt,
    UsageStats figures,
    ClusterView view,
    AcknowledgedView heard,
    SlotReport slots,
    MoveProgress moves,
    @JsonInclude(JsonInclude.Include.NON_NULL) Member.Vote vote,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<GroupReport> groups,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long clockOffsetMs,
    @JsonInclude(JsonInclude.Include.NON_NULL) String version,
    @JsonInclude(JsonInclude.Include.NON_NULL) DiskReport disk,
    @JsonInclude(JsonInclude.Include.NON_NULL) Traffic traffic,
    @JsonInclude(JsonInclude.Include.NON_NULL) StartHistory starts,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer format,
    @JsonInclude(JsonInclude.Include.NON_NULL) String zone,
    @JsonInclude(JsonInclude.Include.NON_NULL) Reach reach,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<CertificateEnd> endingCertificates)
    implements HeartbeatBuilder.With {

  /**
   * The view that a worker last received from its master.
   *
   * @param session the master's name for this session, see {@link HeartbeatReply#session}
   * @param version the version of that view
   * @param takesChanges whether the worker understands {@link HeartbeatReply#since}
   */
  public record AcknowledgedView(
      String session, long version, @JsonSetter(nulls = Nulls.AS_EMPTY) boolean takesChanges) {
    /** Checks what arrives from other nodes. */
    public AcknowledgedView {
      Objects.requireNonNull(session, "session");
    }

    /** The acknowledgement of a worker that accepts incremental updates of its view. */
    public AcknowledgedView(String session, long version) {
      this(session, version, true);
    }
  }

  /** Checks what arrives from other nodes. */
  public Heartbeat {
    Objects.requireNonNull(uuid, "uuid");
    Objects.requireNonNull(createdAt, "created_at");
    Objects.requireNonNull(figures, "figures");
    if (heard == null) {
      Objects.requireNonNull(view, "view");
    }
    if (process == null || process.isEmpty() || process.length() > 64) {
      throw new IllegalArgumentException("process must have 1 to 64 characters");
    }
    if (incarnation < 1) {
      throw new IllegalArgumentException("incarnation starts at 1");
    }
    if (index != null) {
      Member.requireIndex(index);
    }
    url = NodeUrl.parse(url).toString();
    groups = groups == null ? List.of() : List.copyOf(groups);
    endingCertificates = endingCertificates == null ? List.of() : List.copyOf(endingCertificates);
    // An offset is relative to the steady clock of one master. A heartbeat without a session may
    // be accepted by any master, whose steady clock may differ by days, so the offset is dropped.
    clockOffsetMs = heard == null ? null : clockOffsetMs;
  }

  /** The id under which the worker votes in replicated groups; null while it cannot vote. */
  public PeerId voter() {
    return vote == null ? null : vote.peer();
  }

  /** This heartbeat with only the reports that match this condition. */
  public Heartbeat withGroups(Predicate<GroupReport> reportFilter) {
    return withGroups(groups.stream().filter(reportFilter).toList());
  }
}
