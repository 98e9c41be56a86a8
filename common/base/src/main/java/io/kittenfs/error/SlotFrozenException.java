package io.kittenfs.error;

/**
 * The key's slot takes no writes for the milliseconds in which it changes its owner; nothing was
 * changed. A refused put keeps its staged value: put it again, or discard it.
 */
public final class SlotFrozenException extends Refusal {
  private static final long serialVersionUID = 1L;

  private final int slot;

  /**
   * @param slot the frozen slot
   */
  public SlotFrozenException(int slot) {
    super(
        ErrorCode.SLOT_FROZEN,
        "Part " + slot + " is moving to another disk. Try again; nothing was stored.");
    this.slot = slot;
  }

  /** The slot. */
  public int slot() {
    return slot;
  }
}
