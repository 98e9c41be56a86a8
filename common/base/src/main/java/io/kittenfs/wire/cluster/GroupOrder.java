package io.kittenfs.wire.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.SlotRange;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Objects;

/**
 * An order of the master to a worker about one replicated group. Repeating it changes nothing.
 * Immutable.
 *
 * @param group the group. A worker that should become a member begins a copy that does not vote
 *     yet, and the leader makes the group agree on each change of members
 * @param create whether the worker, which is a member, should begin its copy of this new group;
 *     never true for a worker that has reported the group
 * @param assignments for the leader: slots that the group owns from now on, empty at first, unless
 *     it knows a higher epoch of them
 * @param revoked for the leader: slots that another group has owned since this epoch
 * @param lead for the leader: the index of the member that the master prefers as the leader; null,
 *     and not written, if it should stay the leader
 * @param leave whether the worker, which is not a member, should give up its copy
 * @param dissolve for the leader: whether the group should refuse all slots from now on
 * @param term for the leader: the lowest term in which the group may continue, because a future
 *     member does not follow leaders of earlier terms, or a change of members has stalled. With
 *     {@code leave}: a term in which the group agreed on its members. 0, and not written, for none
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@RecordBuilder
public record GroupOrder(
    Group group,
    boolean create,
    List<SlotRange> assignments,
    List<SlotRange> revoked,
    Integer lead,
    @JsonSetter(nulls = Nulls.AS_EMPTY) boolean leave,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean dissolve,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY) long term)
    implements GroupOrderBuilder.With {
  /** Checks what arrives from other nodes, and copies the lists. */
  public GroupOrder {
    Objects.requireNonNull(group, "group");
    if (!group.isReplicated()) {
      throw new IllegalArgumentException("orders are for replicated groups");
    }
    assignments = assignments == null ? List.of() : List.copyOf(assignments);
    revoked = revoked == null ? List.of() : List.copyOf(revoked);
    if (lead != null && !group.members().contains(lead)) {
      throw new IllegalArgumentException("only a member can lead a group");
    }
  }

  /** An order that does not change the members. */
  public GroupOrder(
      Group group,
      boolean create,
      List<SlotRange> assignments,
      List<SlotRange> revoked,
      Integer lead) {
    this(group, create, assignments, revoked, lead, false, false, 0);
  }

  /** An order that only concerns the members of a group. */
  public static GroupOrder ofMembers(Group group) {
    return new GroupOrder(group, false, null, null, null);
  }

  /** An order that makes a group refuse all slots. */
  public static GroupOrder dissolve(Group group) {
    return new GroupOrder(group, false, null, null, null, false, true, 0);
  }

  /**
   * An order to give up the copy of a group.
   *
   * @param agreedTerm a term in which the group agreed on its members; 0 when unknown
   */
  public static GroupOrder leave(Group group, long agreedTerm) {
    return new GroupOrder(group, false, null, null, null, true, false, agreedTerm);
  }
}
