package io.kittenfs.log;

import java.util.OptionalInt;

/**
 * The state of a node in a log at one moment. Immutable.
 *
 * @param role the role of the node
 * @param term the latest term that the node knows; 0 if the log is not replicated
 * @param leader the index of the worker that leads; empty if unknown, or if the log is not
 *     replicated
 * @param applied the index of the last entry in the node's database
 * @param committed the index of the last entry that the node knows to be on a majority
 * @param leaseMillis how long the node may still answer reads without asking the others, in
 *     milliseconds; 0 if it may not
 */
public record LogStatus(
    Role role, long term, OptionalInt leader, long applied, long committed, long leaseMillis) {
  /**
   * The amount by which a recovery raises the term of a group. Elections between two recoveries
   * never add that much, so the term divided by this number is the number of recoveries.
   */
  public static final long TERMS_PER_RECOVERY = 1_000_000_000;

  /** The status of the only copy. */
  public static final LogStatus SINGLE_COPY =
      new LogStatus(Role.LEADER, 0, OptionalInt.empty(), 0, 0, 0);

  /** The status of the only copy after its disk failed. */
  public static final LogStatus FAILED =
      new LogStatus(Role.STOPPED, 0, OptionalInt.empty(), 0, 0, 0);

  /** The role of a node in a log. */
  public enum Role {
    /** The node leads: its commands are applied, and it answers reads. */
    LEADER,
    /** The node was elected, and waits until no earlier leader can answer reads. */
    WAITING,
    /** The node applies what another leader appends. */
    FOLLOWER,
    /** The node's copy failed or is closed. */
    STOPPED;

    /** Whether a node in this role answers requests, now or after its wait. */
    public boolean leads() {
      return this == LEADER || this == WAITING;
    }
  }
}
