package io.kittenfs.wire.cluster;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;

/**
 * The plan or the result of recovering a replicated group from the copy on one worker. A recovery
 * is needed when the group has permanently lost its majority, or has lost changes that one copy
 * still has. The group then continues with that copy, and data that only the others had are lost.
 * Immutable.
 *
 * @param group its id
 * @param worker the worker whose copy would be used: a member, or a former one from before the last
 *     recovery
 * @param lost the members that are lost, and are removed from the group by the recovery
 * @param slots how many slots the group owns
 * @param copy what is left; null when unknown, because the copy is closed: it is from before the
 *     last recovery, or from a backup
 * @param recovered whether the recovery was done, not only examined
 */
@RecordBuilder
public record GroupRecovery(
    int group, int worker, List<Integer> lost, int slots, Replica copy, boolean recovered)
    implements GroupRecoveryBuilder.With {
  /** Copies the list. */
  public GroupRecovery {
    lost = List.copyOf(lost);
  }

  /**
   * The copy that is left of a group.
   *
   * @param keys how many keys
   * @param bytes the sum of their values' sizes
   * @param lastChange when the copy last changed; data that were stored later are lost
   * @param applied how many commands the copy has applied
   * @param behind how many commands the copy is behind the most recent one, by the members' last
   *     reports: at least so many changes are lost; null when a member never reported to this
   *     master
   * @param missingBlobs how many large values are missing, because only the other copies had them
   * @param doubtful slots for which the copy may have no data, or old data
   */
  public record Replica(
      long keys,
      long bytes,
      Instant lastChange,
      long applied,
      Long behind,
      long missingBlobs,
      DoubtfulSlots doubtful) {}

  /**
   * The slots for which a copy and the master disagree, or that were moving. If the group continues
   * with that copy, it has no data or old data for them. Immutable.
   *
   * @param missing slots of the group that the copy does not have; they start empty
   * @param elsewhere slots that the copy has but another group claims; that group keeps them
   * @param moving slots that may be moving to another group; they end up there, or stay
   */
  public record DoubtfulSlots(
      List<Integer> missing, List<Integer> elsewhere, List<Integer> moving) {
    /** Copies the lists. */
    public DoubtfulSlots {
      missing = List.copyOf(missing);
      elsewhere = List.copyOf(elsewhere);
      moving = List.copyOf(moving);
    }
  }

  /** A copy of this record that is marked as recovered. */
  public GroupRecovery markedRecovered() {
    return withRecovered(true);
  }
}
