package io.kittenfs.cluster.map;

import io.kittenfs.model.cluster.Group;
import io.kittenfs.wire.cluster.ClusterMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The members and the leader of a replicated group, as far as this node knows them. If two sources
 * name different leaders, the leader with the higher term wins. Immutable.
 *
 * @param members the indices of its workers, as far as is known
 * @param led the leader; empty while unknown
 */
record KnownGroup(List<Integer> members, Optional<Group.Leader> led) {
  /** A group about which nothing else is known. */
  static final KnownGroup UNKNOWN = new KnownGroup(List.of(), Optional.empty());

  /** The group as a map describes it. */
  static KnownGroup of(ClusterMap.MappedGroup group) {
    return new KnownGroup(group.members(), group.knownLeader());
  }

  /**
   * Returns this group with the given leader, unless a leader of the same or a higher term is
   * known.
   */
  KnownGroup led(Group.Leader leader) {
    boolean isNews = led.isEmpty() || leader.term() > led.get().term();
    return isNews ? new KnownGroup(members, Optional.of(leader)) : this;
  }

  /**
   * Merges older knowledge of the group into this one, keeping the leader of the higher term. A
   * group without members and leader is returned unchanged, because it may have been dissolved.
   */
  KnownGroup mergeOlder(KnownGroup older) {
    return members.isEmpty() && led.isEmpty() ? this : older.led.map(this::led).orElse(this);
  }

  /**
   * The indices of the workers that may answer for the group, the leader first. The leader may be
   * missing from the known members, since membership changes.
   */
  Set<Integer> workers() {
    Set<Integer> workers = new LinkedHashSet<>();
    led.ifPresent(leader -> workers.add(leader.worker()));
    workers.addAll(members);
    return workers;
  }
}
