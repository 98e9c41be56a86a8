package io.kittenfs.store.record;

/** The role of a store for a slot. */
public enum SlotRole {
  /** This store does not have the slot: another group owns it, or no group does. */
  NONE(0),
  /** The slot is arriving, and not visible yet. */
  IMPORTING(1),
  /** The slot is here. */
  OWNED(2),
  /** The slot is here, and its changes are logged for the group to which it moves. */
  MOVING(3),
  /** The slot can be read here, but writes are refused: the last step of a move has begun. */
  FROZEN(4),
  /** The slot was given away; its new owner may not have taken it yet. */
  RELEASED(5);

  private final byte code;

  SlotRole(int code) {
    this.code = (byte) code;
  }

  /** Whether the slot is here, so that it can be read. */
  public boolean isOwner() {
    return this == OWNED || this == MOVING || this == FROZEN;
  }

  /** Whether the slot is still here, but is moving to another store. */
  public boolean isLeaving() {
    return this == MOVING || this == FROZEN;
  }

  byte code() {
    return code;
  }

  static SlotRole of(byte code) {
    for (SlotRole role : values()) {
      if (role.code == code) {
        return role;
      }
    }
    throw new IllegalArgumentException("no slot has role " + code);
  }
}
