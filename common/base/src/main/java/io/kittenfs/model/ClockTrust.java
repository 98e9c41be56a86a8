package io.kittenfs.model;

/** How far a worker believes its wall clock, in case that has gone back. */
public enum ClockTrust {
  /** It has gone back to a time that nothing else points to. */
  DOUBTED,

  /** It has not gone back, or only to where it was before it jumped ahead. */
  PLAUSIBLE,

  /** Likewise, and the operator has confirmed it. */
  CONFIRMED
}
