package io.kittenfs.wire.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.SlotTable;
import java.util.Objects;

/**
 * The master's order to a group's leader to move a slot. A list of orders replaces the previous
 * one; a slot that is already moving still completes its move.
 *
 * @param slot the slot
 * @param to the id of the group that will own it
 * @param url the URL of the worker that leads that group. Not parsed, because a reply has hundreds
 *     of orders
 * @param from the id of the replicated group that owns the slot; null, and not written, for the
 *     solo group of the worker that receives the order
 */
public record MoveOrder(
    int slot, int to, String url, @JsonInclude(JsonInclude.Include.NON_NULL) Integer from) {
  /** Checks what arrives from other nodes. */
  public MoveOrder {
    Objects.checkIndex(slot, SlotTable.SLOTS);
    Group.requireId(to);
    Objects.requireNonNull(url);
    if (from != null) {
      Group.requireId(from);
    }
  }

  /** Whether the order is for this group of the worker that receives it. */
  public boolean isFrom(int group) {
    return from == null ? Group.soloWithId(group).isPresent() : from == group;
  }
}
