package io.kittenfs.worker.registration;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.collect.Comparators;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.wire.Releases;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.HeartbeatReply;
import io.kittenfs.wire.cluster.StartHistory;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.UUID;

/**
 * The contents of {@code identity.json} in a data directory. Immutable.
 *
 * @param formatVersion the version of the directory's layout. A format only adds fields, commands
 *     and kinds of files, so a start migrates by writing the number, before any store opens
 * @param uuid the worker's permanent id
 * @param incarnation rises with each start, and with each of the {@link ProgressMarks}
 * @param index the worker's index; null while it has none
 * @param engine the implementation of LevelDB that wrote the databases last
 * @param createdAt when the directory was created
 * @param view the worker's last view of its cluster, including the cluster's uuid
 * @param vote how the worker last took part in replicated groups; null, and omitted, when it never
 *     did
 * @param starts the starts since a master last accepted one; null, and omitted, if there are none
 * @param keepDeletedMs as in the last {@link HeartbeatReply} that had it; null, and omitted, before
 * @param commonFormat the highest format that a reply has had; null, and omitted, before
 */
@RecordBuilder
record Identity(
    int formatVersion,
    UUID uuid,
    long incarnation,
    Integer index,
    String engine,
    Instant createdAt,
    ClusterView view,
    @JsonInclude(JsonInclude.Include.NON_NULL) Member.Vote vote,
    @JsonInclude(JsonInclude.Include.NON_NULL) StartHistory starts,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long keepDeletedMs,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer commonFormat)
    implements IdentityBuilder.With {
  /** Rejects a file that lacks a required field. */
  Identity {
    Objects.requireNonNull(uuid, "uuid");
    Objects.requireNonNull(createdAt, "created_at");
    Objects.requireNonNull(view, "view");
  }

  static Identity fresh(UUID uuid, Instant now) {
    return new Identity(
        Releases.reportedFormat(),
        uuid,
        0,
        null,
        null,
        now,
        ClusterView.EMPTY,
        null,
        null,
        null,
        null);
  }

  /** Whether a master has reported that no worker is too old to run beside this one. */
  boolean hasOnlySupportedPeers() {
    return Releases.isSupported(commonFormat);
  }

  Identity afterStart(String engineName, String processId) {
    StartHistory before = starts == null ? StartHistory.acceptedUpTo(incarnation) : starts;
    return with()
        .formatVersion(Releases.reportedFormat())
        .incarnation(incarnation + 1)
        .engine(engineName)
        .starts(before.withStart(processId))
        .build();
  }

  /** This identity after a master has accepted its last start with this reply. */
  Identity afterMasterAccepted(HeartbeatReply reply) {
    // A master omits what it does not know yet.
    Long keep = reply.keepDeletedMs() == null ? keepDeletedMs : reply.keepDeletedMs();
    Integer common =
        Comparators.max(
            commonFormat, reply.commonFormat(), Comparator.nullsFirst(Comparator.naturalOrder()));
    return with().starts(null).keepDeletedMs(keep).commonFormat(common).build();
  }
}
