package io.kittenfs.master.registry;

/** How the registry knows which group owns a slot. */
public enum ClaimStatus {
  /** No group ever owned the slot. */
  UNOWNED('.'),
  /** The slot was assigned to its group, empty, and the group has not claimed it yet. */
  ASSIGNED('a'),
  /** The slot's group has claimed it. */
  CLAIMED('c'),
  /**
   * The owner is known only from other workers, or lost the slot. The slot has no current claim.
   */
  UNCONFIRMED('t');

  private final char letter;

  ClaimStatus(char letter) {
    this.letter = letter;
  }

  /** The letter that represents this status on the disk. */
  char letter() {
    return letter;
  }

  /**
   * Returns the status that this letter represents.
   *
   * @throws IllegalArgumentException when it represents none
   */
  static ClaimStatus of(char letter) {
    for (ClaimStatus status : values()) {
      if (status.letter == letter) {
        return status;
      }
    }
    throw new IllegalArgumentException("not a claim status: " + letter);
  }
}
