package io.kittenfs.error;

import java.util.OptionalInt;

/**
 * This node does not lead the group of the key's slot; nothing was read or changed. It is not a
 * {@link Refusal}, because each copy would answer differently.
 */
public final class NotLeaderException extends KittenException {
  private static final long serialVersionUID = 1L;

  private static final int UNKNOWN = -1;

  private final int group;
  private final long term;
  private final int leader;

  /**
   * @param group the id of the group
   * @param term the last term that this node knows
   * @param leader the index of the worker that leads in that term; empty when it is not known
   */
  public NotLeaderException(int group, long term, OptionalInt leader) {
    super(
        ErrorCode.NOT_LEADER,
        "This disk does not answer for disk set "
            + group
            + (leader.isPresent() ? "; disk " + leader.getAsInt() + " does" : "")
            + ". Nothing was stored.");
    this.group = group;
    this.term = term;
    this.leader = leader.orElse(UNKNOWN);
  }

  /** The id of the group. */
  public int group() {
    return group;
  }

  /** The last term that this node knows. */
  public long term() {
    return term;
  }

  /** The index of the worker that leads in that term, if this node knows. */
  public OptionalInt leader() {
    return leader == UNKNOWN ? OptionalInt.empty() : OptionalInt.of(leader);
  }
}
