package io.kittenfs.commands.snapshots;

import io.kittenfs.text.WireName;

/** Why no snapshot is removed until somebody confirms that all is right. */
public enum Stop implements WireName {
  OTHER_STORE("the repository has the backups of another store"),
  DATA_LOST("the store has lost more than half of its objects or bytes"),
  CLOCK_JUMPED("the clock has jumped, or there was no backup for more than a month"),
  INCOMPLETE("a backup was incomplete");

  private final String reason;

  Stop(String reason) {
    this.reason = reason;
  }

  /** A clause that can follow "because". */
  public String reason() {
    return reason;
  }
}
