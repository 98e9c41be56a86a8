package io.kittenfs.worker.groups;

import io.kittenfs.model.cluster.Group;

/**
 * Whether a copy may answer for the slots that it claims. The copy with which a recovered group
 * continues may lack the last steps of moves, and claim slots that belong to another group. So
 * while it is the group's only copy, it answers for nothing after each start until the master has
 * seen its claims and revoked none. Safe for many threads.
 */
final class CheckedClaims {
  private static final long NEVER_REPORTED = -1;

  /** The term in which the claims were last reported to the master. */
  private volatile long reportedInTerm = NEVER_REPORTED;

  private volatile boolean areConfirmed;

  /** Whether the copy may answer as the leader of this group. */
  boolean mayAnswer(Group group) {
    return areConfirmed || group.recoveries() == 0 || group.members().size() > 1;
  }

  /** Notes that the next heartbeat reports the claims, as those of the leader in this term. */
  void markReported(long term) {
    reportedInTerm = term;
  }

  /**
   * Notes the master's reply to the heartbeat that reported the claims, or to an earlier one.
   *
   * @param groupAtMaster the group as the master has it
   * @param revokesSlots whether the reply revokes slots
   */
  void onMasterReply(Group groupAtMaster, boolean revokesSlots) {
    // The reply confirms the slots only if the master has processed the report. That shows in the
    // master's record of the leader, which then has the reported term.
    if (!revokesSlots
        && groupAtMaster.led() != null
        && groupAtMaster.led().term() == reportedInTerm) {
      areConfirmed = true;
    }
  }
}
