package io.kittenfs.simulation.checks;

/** The steps of replacing a member of a group that can be observed from outside. */
public enum ReplacementStep {
  /** The master has recorded the joining worker. */
  NOTED,
  /** The joining worker has started a copy. */
  BEGUN,
  /** The joining worker is a member. */
  JOINED,
  /** The leaving worker is not a member. */
  REMOVED,
  /** The leaving worker has removed its copy. */
  GIVEN_UP;

  /** The nodes that a test kills at a step. */
  public enum Victim {
    LEADER,
    JOINER,
    LEAVER,
    MASTER
  }
}
