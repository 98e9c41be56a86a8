package io.kittenfs.cluster.map;

import io.kittenfs.model.cluster.NodeAddress;

/**
 * Where to send requests for a slot, as far as is known here: the worker that leads the slot's
 * group.
 *
 * @param group the id of the group that owns the slot
 * @param epoch the epoch of the slot, which rises with each new owner
 * @param leader the index of the worker that leads the group
 * @param address the URL and identity of that worker
 */
public record SlotRoute(int group, long epoch, int leader, NodeAddress address) {
  /** The name of the worker in messages. */
  public String text() {
    return "Disk " + leader + " at " + address;
  }
}
