package io.kittenfs.master.plan;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.kittenfs.model.cluster.SlotTable;

/**
 * The move of one slot from one group to another; {@code [slot, from, to]} in JSON. Immutable.
 *
 * @param slot the slot
 * @param from the id of the group that owns it
 * @param to the id of the group that will own it
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@JsonPropertyOrder({"slot", "from", "to"})
public record Move(int slot, int from, int to) {
  /** Whether the slot still belongs to its source in this table. */
  public boolean isPending(SlotTable table) {
    return table.group(slot) == from;
  }
}
