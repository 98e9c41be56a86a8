package io.kittenfs.worker.moves;

/** The steps of a move at its source. Each is reached when its effect is durable. */
public enum MoveStep {
  /** The source logs every change of the slot. */
  BEGUN,
  /** The destination has prepared empty storage for the slot, which no client sees yet. */
  IMPORTING,
  /** Everything that the slot held when the move began is at the destination. */
  COPIED,
  /** Nearly all changes since the move began are at the destination, too. */
  CAUGHT_UP,
  /** The source accepts no writes; they wait. */
  FROZEN,
  /** Both sides hold the same: counters and digest agree. */
  EQUAL,
  /** The source has given the slot up: it refuses reads and writes. */
  RELEASED,
  /** The destination owns the slot. */
  OWNED,
  /** The source has dropped its copy. */
  CONFIRMED
}
