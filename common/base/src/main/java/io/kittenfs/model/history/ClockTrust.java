package io.kittenfs.model.history;

/** How far a worker believes its wall clock, after a jump. */
public enum ClockTrust {
  /** The clock has gone back to a time that nothing else confirms. */
  DOUBTED,

  /** The clock has not gone back, or only to where it was before it jumped ahead. */
  PLAUSIBLE,

  /**
   * The clock has jumped ahead just now or very far, and may still be corrected. In all other
   * respects it is {@link #PLAUSIBLE}.
   */
  AHEAD,

  /** The clock is plausible, and the operator has confirmed it. */
  CONFIRMED
}
