package io.kittenfs.worker.groups;

import io.kittenfs.worker.groups.lifecycle.ReplicaOrders;
import io.kittenfs.worker.groups.lifecycle.ReplicaSupervisor;

/**
 * The states of a {@link Replica}, each with the state or step that follows it. {@link
 * ReplicaSupervisor} takes the steps for replicated groups. The copy of a solo group is only
 * opened, with each reply of the master: no other copy could answer while it is closed.
 */
public enum ReplicaState {
  /** Closed. The copy is opened when copies are wanted and the disk has space. */
  CLOSED,
  /** The copy is open, and runs as a member of its group. */
  OPEN,
  /** Open, but its log has stopped. The copy is closed after a pause. */
  STOPPED,
  /** Waits for the requests that use it; then {@link #CLOSED}. */
  CLOSING,
  /** Could not be opened. Opening is tried again after a pause. */
  FAILED,
  /** Could not be opened, because its database must be replaced; then {@link #RESYNCING}. */
  QUARANTINED,
  /** Takes the database of the leader; then {@link #CLOSED}, or {@link #QUARANTINED} again. */
  RESYNCING,
  /**
   * The copy is being removed from this worker, and waits for the requests that still use it; then
   * {@link #LEFT}.
   */
  LEAVING,
  /** Closed for good. {@link ReplicaOrders} removes its files, or lets it stay after all. */
  LEFT;

  /** Whether closing has an effect. Closing also forgets why the last opening failed. */
  public boolean canBeClosed() {
    return switch (this) {
      case OPEN, STOPPED, FAILED, QUARANTINED, RESYNCING -> true;
      case CLOSED, CLOSING, LEAVING, LEFT -> false;
    };
  }
}
