package io.kittenfs.wire.cluster;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * The state of a worker's copy of a replicated group: the response to {@code GET
 * /local/groups/{group}/status}. Immutable.
 *
 * @param group the id of the group
 * @param role the role of the worker in the group's log: leader, waiting, follower or stopped; for
 *     a closed copy the reason: {@link #CLOSED}, {@link #NO_SPACE} or {@link #FAILED}
 * @param term the latest term that the copy knows
 * @param leader the index of the worker that leads, as far as the copy knows; null otherwise
 * @param applied the index of the last log entry in the copy
 * @param committed the index of the last entry that the copy knows to be on a majority
 * @param leaseMs how long the worker may still answer reads without asking the others, in
 *     milliseconds
 * @param missingBlobs the number of values that the copy must still fetch from other members
 */
@RecordBuilder
public record GroupStatus(
    int group,
    String role,
    long term,
    Integer leader,
    long applied,
    long committed,
    long leaseMs,
    long missingBlobs)
    implements GroupStatusBuilder.With {
  /** The role of the worker that leads the group and accepts its commands. */
  public static final String LEADER = "leader";

  /** Instead of a role: the copy was closed by an operator, or is not opened yet. */
  public static final String CLOSED = "closed";

  /** Instead of a role: the disk has too little space for the copy. */
  public static final String NO_SPACE = "no-space";

  /** Instead of a role: the copy could not be opened. */
  public static final String FAILED = "failed";

  /**
   * This status for a copy that no longer takes part in the group: the reason replaces the role,
   * and there is no leader and no lease.
   */
  public GroupStatus asInactive(String reason) {
    return with().role(reason).leader(null).leaseMs(0).build();
  }
}
