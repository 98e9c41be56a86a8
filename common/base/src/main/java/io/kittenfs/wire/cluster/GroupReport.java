package io.kittenfs.wire.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.model.cluster.Configuration;
import io.kittenfs.model.cluster.Group;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.UUID;

/**
 * The report of a worker to the master about its copy of a replicated group. Immutable.
 *
 * @param group the id of the group
 * @param term the latest term that the copy knows
 * @param slots the report about the group's slots, if the worker leads the group in this term and
 *     can report them; null, and not written, otherwise
 * @param applied the number of commands in the copy
 * @param missingBlobs the number of values that the copy must still fetch from other members
 * @param problem why the copy currently takes no part in the group, as a message; null, and not
 *     written, when it does
 * @param agreed the voting members of the group, by the last entry about them in this copy and all
 *     before it; null, and not written, while that entry may still be undone
 * @param dissolved whether the group refuses all slots, as far as the copy knows; not written when
 *     false
 * @param divergentSlots the number of slots that differed between copies in the leader's last
 *     comparison; 0 from other members
 * @param failed whether the problem is in the copy itself: it cannot be opened, or its log stopped;
 *     not written when false
 * @param renewing whether the copy is currently being replaced with the leader's; not written when
 *     false
 * @param uuid the name of the group, which changes when the group is recovered; null, and not
 *     written, while it is unknown
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record GroupReport(
    int group,
    long term,
    SlotReport slots,
    long applied,
    long missingBlobs,
    String problem,
    Configuration agreed,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean dissolved,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        int divergentSlots,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean failed,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean renewing,
    UUID uuid)
    implements GroupReportBuilder.With {
  /**
   * The most log entries by which a member may be behind and still be chosen as the new leader. A
   * leader that is further behind would delay writes.
   */
  public static final long MAX_NEW_LEADER_LAG_ENTRIES = 1_000;

  private static final String STALLED_MESSAGE =
      "This copy is behind the others and makes no progress.";

  private static final String DIVERGED_MESSAGE =
      "This copy has changes that the other copies lack.";

  /** Checks what arrives from other nodes. */
  public GroupReport {
    Group.requireId(group);
  }

  /** This report without the slots, for a worker that does not lead the group. */
  public GroupReport withoutSlots() {
    return withSlots(null);
  }

  /** This report about a copy that the master has found to make no progress. */
  public GroupReport asStalled() {
    return with().slots(null).problem(STALLED_MESSAGE).failed(true).build();
  }

  /** Whether this report is from {@link #asStalled}. */
  public boolean hasStalled() {
    return STALLED_MESSAGE.equals(problem);
  }

  /** This report about a copy that must be kept, because it has changes that its group lacks. */
  public GroupReport asDiverged() {
    return with().problem(DIVERGED_MESSAGE).failed(false).build();
  }

  /** Whether this report is from {@link #asDiverged}. */
  public boolean hasDiverged() {
    return DIVERGED_MESSAGE.equals(problem);
  }

  /** Whether the report is about this group, and not about another one with the same number. */
  public boolean isOf(Group knownGroup) {
    return group == knownGroup.id() && (uuid == null || uuid.equals(knownGroup.uuid()));
  }

  /** Whether the copy has applied the entry that gave the group these members, or a later one. */
  public boolean hasMembersOf(Group knownGroup) {
    return agreed != null && agreed.index() >= knownGroup.configuration();
  }

  /** Whether the copy takes part in the group now. */
  public boolean takesPart() {
    return problem == null;
  }

  /** Whether the worker leads the group. */
  public boolean leads() {
    return slots != null;
  }
}
