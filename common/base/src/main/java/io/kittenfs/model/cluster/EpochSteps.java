package io.kittenfs.model.cluster;

/**
 * By how much the epoch of a slot rises when its recent history is lost. A move raises it by one,
 * and undoing a move by two.
 */
public final class EpochSteps {
  /**
   * The increase when the group that owns the slot continues with the data that it still has. It is
   * large enough to override any move that this group does not know of.
   */
  public static final int INCREASE_WITH_REMAINING_DATA = 16;

  /**
   * The increase when a group takes over the slot without any data. It also overrides a group that
   * has continued with the slot's remaining data.
   */
  public static final int INCREASE_WITHOUT_DATA = 2 * INCREASE_WITH_REMAINING_DATA;

  private EpochSteps() {}
}
