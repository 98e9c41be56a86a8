package io.kittenfs.cluster;

import io.kittenfs.model.Group;
import java.util.Set;
import java.util.TreeSet;

/** The groups that a question about all slots goes to. Used by one thread. */
final class GroupsToAsk {
  private final KnownCluster known;
  private boolean askAll;

  GroupsToAsk(KnownCluster known) {
    this.known = known;
  }

  /** The ids of the groups that may own slots, as far as is known now. */
  Set<Integer> now() {
    Set<Integer> groups = new TreeSet<>(known.maps().groups());
    if (askAll) {
      known.maps().allGroups().stream().filter(group -> !isDown(group)).forEach(groups::add);
    }
    return groups;
  }

  /** Whether a solo group's worker is down. If it owns no slots by the map, nobody waits for it. */
  private boolean isDown(int group) {
    return Group.soloWithId(group).isPresent()
        && known.maps().members(group).stream()
            .anyMatch(alone -> known.down().downSince(alone.worker(), alone.address()).isPresent());
  }

  /** Updates the map, after answers that lack slots. */
  void refresh() {
    // A group that owns no slots by the map may own some by now.
    askAll = true;
    known.refresh();
  }
}
