package io.kittenfs.wire.cluster;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.model.cluster.SpaceUse;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.UUID;

/**
 * A worker in the master's response to {@code GET /workers}.
 *
 * @param index its number
 * @param uuid its identity
 * @param url its URL
 * @param state whether the master receives its heartbeats
 * @param keys the number of node-local keys, as of the last heartbeat
 * @param bytes the sum of the sizes of their values, as of the last heartbeat
 * @param workerSize the bytes that its files occupy on its disk, as of the last heartbeat
 * @param createdAt when its data directory was created
 * @param lastSeen when the master last received a heartbeat; null if it has received none since the
 *     worker's figures were last saved
 * @param slots the number of slots that its solo group owns
 * @param clusterKeys the number of cluster keys that it answers for, as of the last heartbeat; 0 if
 *     it is not up, and other workers do
 * @param clusterBytes the sum of the sizes of their values, as of the last heartbeat
 * @param draining whether its slots are moving to the others; also true while it is not up
 * @param clockSkewMs how far its clock is ahead of the median of all workers, in milliseconds; null
 *     while that is unknown
 * @param since the beginning of its current state, as far as this master knows: since when its
 *     heartbeats have arrived without a break or, if it is suspect or down, since when they are
 *     missing
 * @param version the version of its program, as of the last heartbeat; null while it is unknown
 * @param diskFree the free space on its disk in bytes, as of the last heartbeat; null while it is
 *     unknown
 * @param diskTotal the size of its disk in bytes; null while it is unknown
 * @param space what takes the space there, as of the last heartbeat; null while it is unknown
 * @param directory its data directory; null while it is unknown, and for a token that may not read
 *     the whole store
 * @param verifiedAt when it last finished the check of all its data; null if it has not, or while
 *     that is unknown
 */
@RecordBuilder
public record WorkerStatus(
    int index,
    UUID uuid,
    String url,
    MemberState state,
    long keys,
    long bytes,
    long workerSize,
    Instant createdAt,
    Instant lastSeen,
    @JsonSetter(nulls = Nulls.AS_EMPTY) int slots,
    @JsonSetter(nulls = Nulls.AS_EMPTY) long clusterKeys,
    @JsonSetter(nulls = Nulls.AS_EMPTY) long clusterBytes,
    @JsonSetter(nulls = Nulls.AS_EMPTY) boolean draining,
    Long clockSkewMs,
    Instant since,
    String version,
    Long diskFree,
    Long diskTotal,
    SpaceUse space,
    String directory,
    Instant verifiedAt)
    implements WorkerStatusBuilder.With {

  /** Its URL and identity. */
  public NodeAddress address() {
    return NodeAddress.of(NodeUrl.parse(url), uuid);
  }
}
