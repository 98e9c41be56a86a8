package io.kittenfs.model;

/** How far a worker believes its wall clock, after a jump. */
public enum ClockTrust {
  /** It has gone back to a time that nothing else points to. */
  DOUBTED,

  /** It has not gone back, or only to where it was before it jumped ahead. */
  PLAUSIBLE,

  /** Likewise, but it has jumped ahead just now or very far, and may still be corrected. */
  AHEAD,

  /** It is plausible, and the operator has confirmed it. */
  CONFIRMED
}
