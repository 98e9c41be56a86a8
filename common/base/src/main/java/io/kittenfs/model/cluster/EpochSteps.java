package io.kittenfs.model.cluster;

/**
 * By how much the epoch of a slot rises when its recent history is lost. A move raises it by one,
 * and undoing a move by two.
 */
public final class EpochSteps {
  /**
   * The step for the group that has the slot and continues with the remaining data. Overrides any
   * move that this group does not know of.
   */
  public static final int GOING_ON = 16;

  /**
   * The step for a group that gets the slot empty. Also overrides any group that has continued with
   * the slot.
   */
  public static final int FROM_NOTHING = 2 * GOING_ON;

  private EpochSteps() {}
}
