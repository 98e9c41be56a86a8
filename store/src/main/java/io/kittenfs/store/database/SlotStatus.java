package io.kittenfs.store.database;

import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.record.SlotState;

/**
 * The state of a slot in a store, and what the store holds of it.
 *
 * @param slot the number of the slot
 * @param role the store's role for the slot
 * @param epoch the epoch in which the store owns the slot; IMPORTING: the future one; RELEASED: the
 *     one of the successor; NONE: the last one known
 * @param move the number of the current move, 0 if there is none
 * @param peer the id of the other group in the last move, -1 if there was none
 * @param keys the number of keys here; IMPORTING: so far; NONE: 0
 * @param bytes the sum of the sizes of their values
 * @param aside the number of records in the other layers: deleted and replaced values, and results
 */
public record SlotStatus(
    int slot, SlotRole role, long epoch, long move, int peer, long keys, long bytes, long aside) {

  /**
   * Identifies the move of a released or importing slot in the form that the destination group
   * uses: the slot, its new epoch and the number of the move.
   */
  public SlotArrival arrival() {
    return new SlotArrival(slot, epoch, move);
  }

  /** Whether the {@link #peer} may currently be taking the slot over. */
  public boolean mayBeArrivingAtPeer() {
    return role.isLeaving() || role == SlotRole.RELEASED;
  }

  /** Whether the store gave the slot to the {@link #peer}, which has it or will get it. */
  public boolean isGivenAway() {
    return (role == SlotRole.RELEASED || role == SlotRole.NONE) && peer != SlotState.NO_GROUP;
  }
}
