package io.kittenfs.cluster.map;

import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.NodeAddress;

/**
 * A worker that may answer for a group.
 *
 * @param group the id of the group
 * @param worker its index
 * @param address its URL and identity
 * @param leads whether it is the known leader of the group
 */
public record GroupMember(int group, int worker, NodeAddress address, boolean leads) {
  /** Whether no other worker can answer for the group. */
  public boolean isAlone() {
    return Group.soloWithId(group).isPresent();
  }

  /** The name of this worker in messages. */
  public String text() {
    return "Disk " + worker + " at " + address;
  }
}
