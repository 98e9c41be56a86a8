package io.kittenfs.raft;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;

/** The exceptions for callers whose command the state machine did not answer. */
final class RaftFailures {
  private RaftFailures() {}

  static KittenException closed() {
    return new KittenException(
        ErrorCode.UNAVAILABLE, "The store is closed. Try again when it is open.");
  }

  static KittenException stopped() {
    return new KittenException(
        ErrorCode.UNAVAILABLE,
        "This disk's copy failed earlier; nothing was stored. Try again: another disk takes over.");
  }

  static KittenException tooManyWaiting() {
    return new KittenException(
        ErrorCode.UNAVAILABLE,
        "Too many requests are waiting for this server. Nothing was stored; try again later.");
  }

  static KittenException tooLarge() {
    return new KittenException(
        ErrorCode.INTERNAL, "This command is too large for the log; nothing was stored.");
  }

  /**
   * The error for a command whose entry will never be committed, because a later entry was
   * committed in its place, such as one of a higher term.
   */
  static KittenException entryLost() {
    return new KittenException(
        ErrorCode.UNAVAILABLE,
        "Another disk took over before this was stored, so nothing was stored. Try again.");
  }

  static KittenException noMajority() {
    return new KittenException(
        ErrorCode.UNAVAILABLE,
        "No majority of the copies responded in time. Nothing was stored; try again.");
  }

  static KittenException outcomeUnknown() {
    return new KittenException(
        ErrorCode.OUTCOME_UNKNOWN,
        "No majority of the copies confirmed this write in time. It may or may not have been stored.");
  }

  /**
   * The error for a command that was in flight when this node's copy failed. Other copies may still
   * commit its entry, so the outcome is unknown.
   */
  static KittenException copyFailedInFlight() {
    return new KittenException(
        ErrorCode.OUTCOME_UNKNOWN,
        "This disk's copy failed; this write may or may not have been stored.");
  }
}
