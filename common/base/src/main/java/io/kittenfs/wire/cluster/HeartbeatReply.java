package io.kittenfs.wire.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.SlotRange;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The response of the master to a heartbeat that it accepts.
 *
 * @param index the worker's index; null if the worker has none yet and must ask again
 * @param view what the master knows about the cluster; the worker keeps it when it has an index;
 *     null when the worker has it already
 * @param since the version of the worker's view, when {@code view} only has the changes since then,
 *     see {@link ClusterView#with}; null, and not written, when {@code view} is complete
 * @param session a name that changes with each start and each clear of the master. A worker reports
 *     everything it knows once in each session. Null asks for everything in each heartbeat
 * @param assignments slots that the reported group owns from now on, empty at first, unless it
 *     knows a higher epoch of them; repeated until the group claims them
 * @param revoked slots that another group has owned since this epoch; a group that still owns them
 *     with a lower epoch gives them up
 * @param orders the slots that the group should move away, in this order; replaces earlier orders
 * @param down the workers that the master considers down, by index, with the time of their last
 *     heartbeat; replaces earlier ones
 * @param groups the orders for replicated groups; repeated until they are done, and not written
 *     when there are none
 * @param clock lets the worker compare its clock with those of the others; null, and not written,
 *     if no clocks are compared
 * @param keepDeletedMs how long stores keep deleted and replaced values, in milliseconds; null, and
 *     not written, without an index. A worker keeps the last time that it received
 * @param commonFormat the data format that all workers read. Unlike the view, it is in every reply
 *     with an index; null, and not written, while it is unknown
 * @param fullGroups the worker's replicated groups in which no majority has room; not written when
 *     there are none
 * @param interim whether no master acts, so that the reply has no orders and confirms no claims;
 *     not written if false
 * @param format the newest format that the master knows; null if it reports none, and so is too old
 */
public record HeartbeatReply(
    Integer index,
    ClusterView view,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long since,
    String session,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SlotRange> assignments,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SlotRange> revoked,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<MoveOrder> orders,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<Integer, Instant> down,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<GroupOrder> groups,
    @JsonInclude(JsonInclude.Include.NON_NULL) Clock clock,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long keepDeletedMs,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer commonFormat,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Integer> fullGroups,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean interim,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer format) {
  /**
   * The maximum number of orders in a reply: what a new cluster of two workers moves when the
   * second one joins.
   */
  public static final int MAX_ORDERS = 512;

  /**
   * The master's steady clock. The wall clock is not used, so that setting it has no effect.
   *
   * @param steadyMs the master's steady clock, in milliseconds since an arbitrary moment; only
   *     differences matter
   * @param medianOffsetMs the difference between the median of the workers' wall clocks and that
   *     clock, in milliseconds; null until the master knows the clocks of a majority
   * @param agreed whether most of several clocks are near that median
   */
  public record Clock(long steadyMs, Long medianOffsetMs, Boolean agreed) {}

  /** Checks what arrives from other nodes. */
  public HeartbeatReply {
    if (view == null && session == null) {
      throw new NullPointerException("view");
    }
    if (index != null) {
      Member.requireIndex(index);
    }
    assignments = assignments == null ? List.of() : List.copyOf(assignments);
    revoked = revoked == null ? List.of() : List.copyOf(revoked);
    orders = orders == null ? List.of() : List.copyOf(orders);
    down = down == null ? Map.of() : Map.copyOf(down);
    fullGroups = fullGroups == null ? List.of() : List.copyOf(fullGroups);
    groups = groups == null ? List.of() : List.copyOf(groups);
  }

  /**
   * The worker's view after this reply.
   *
   * @param known the worker's view before it
   */
  public ClusterView viewAfter(ClusterView known) {
    if (view == null) {
      return known;
    }
    return since == null ? view : known.with(view);
  }
}
