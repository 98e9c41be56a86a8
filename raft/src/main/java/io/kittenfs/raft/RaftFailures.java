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
        "This node's copy failed earlier; nothing was stored. Try again: another node takes over.");
  }

  static KittenException tooMany() {
    return new KittenException(
        ErrorCode.UNAVAILABLE,
        "Too many requests are waiting for this node. Nothing was stored; try again later.");
  }

  static KittenException tooLarge() {
    return new KittenException(
        ErrorCode.INTERNAL, "This command is too large for the log; nothing was stored.");
  }

  /** An entry of a higher term is committed, so this one never will be. */
  static KittenException lost() {
    return new KittenException(
        ErrorCode.UNAVAILABLE,
        "Another node took over before this was stored, so nothing was stored. Try again.");
  }

  static KittenException noMajority() {
    return new KittenException(
        ErrorCode.UNAVAILABLE,
        "No majority of the copies responded in time. Nothing was stored; try again.");
  }

  static KittenException unknown() {
    return new KittenException(
        ErrorCode.OUTCOME_UNKNOWN,
        "No majority of the copies confirmed this write in time. It may or may not have been stored.");
  }

  /** This node failed while applying an entry that other copies may have, or one before it. */
  static KittenException failedMeanwhile() {
    return new KittenException(
        ErrorCode.OUTCOME_UNKNOWN,
        "This node's copy failed; this write may or may not have been stored.");
  }
}
