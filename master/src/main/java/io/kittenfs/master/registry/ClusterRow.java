package io.kittenfs.master.registry;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.google.common.math.LongMath;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.UUID;

/**
 * The properties of the cluster in the registry, without its members.
 *
 * @param cluster the id of the cluster; null until the first worker registers
 * @param settled whether a worker has registered since the registry was created or cleared; until
 *     then a worker may bring the id of its cluster along
 * @param version rises with every change of the registry and never falls
 * @param nextIndex higher than every index ever assigned or reserved; never falls
 * @param highestEpoch the highest epoch of any slot that the registry ever knew; 0 when no slot
 *     ever had a group. Kept when the registry is cleared, so that slots are not assigned again as
 *     if they were new
 * @param nextGroup higher than the id of every replicated group that ever existed; omitted before
 *     the first. Kept when the registry is cleared
 * @param replicas the configured number of copies of each value; omitted when it is one
 * @param format the version of the data format that the whole cluster has reached; see {@link
 *     io.kittenfs.wire.cluster.ClusterView#format}. Kept when the registry is cleared
 */
@RecordBuilder
public record ClusterRow(
    UUID cluster,
    boolean settled,
    long version,
    int nextIndex,
    @JsonSetter(nulls = Nulls.AS_EMPTY) long highestEpoch,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer nextGroup,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer replicas,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer format)
    implements ClusterRowBuilder.With {
  static final ClusterRow EMPTY = new ClusterRow(null, false, 0, 0, 0);

  /** A cluster with one copy of each value that never had a replicated group. */
  ClusterRow(UUID cluster, boolean settled, long version, int nextIndex, long highestEpoch) {
    this(cluster, settled, version, nextIndex, highestEpoch, null, null, null);
  }

  /**
   * The next version. It stays at the highest long instead of overflowing, because a view from
   * outside may have any version.
   */
  static long nextVersion(long version) {
    return LongMath.saturatedAdd(version, 1);
  }

  boolean hadSlots() {
    return highestEpoch > 0;
  }

  /** The id of the next replicated group. */
  public int firstFreeGroupId() {
    return nextGroup == null ? Member.MAX_INDEX + 1 : nextGroup;
  }

  /** The configured number of copies of each value. */
  public int copies() {
    return replicas == null ? 1 : replicas;
  }

  /** The row after a change of the members, the groups or the slots. */
  ClusterRow withNextVersion() {
    return withVersion(nextVersion(version));
  }

  /** The row after a replicated group with this id was added. */
  ClusterRow withGroupIdUsed(int id) {
    int next = Math.max(firstFreeGroupId(), Math.min(id, Group.MAX_ID) + 1);
    return withNextGroup(next);
  }

  public ClusterRow withCopies(int copies) {
    Integer other = copies == 1 ? null : copies;
    return withReplicas(other);
  }

  /** The format that the cluster has reached; 0 while it is unknown. */
  int reachedFormat() {
    return format == null ? 0 : format;
  }

  /**
   * Returns this row with its format raised to {@code minFormat}; unchanged if {@code minFormat} is
   * null (unknown) or not higher.
   */
  ClusterRow withFormatAtLeast(Integer minFormat) {
    return minFormat == null || minFormat <= reachedFormat() ? this : withFormat(minFormat);
  }

  /** The row after a worker of this cluster has registered. */
  ClusterRow withSettledClusterId(UUID clusterId) {
    return with().cluster(clusterId).settled(true).build();
  }

  /** The row after workers, groups and slots were forgotten. */
  ClusterRow cleared() {
    return with().settled(false).version(nextVersion(version)).build();
  }
}
