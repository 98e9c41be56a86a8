package io.kittenfs.master.registry.placement;

import io.kittenfs.master.plan.GroupRules;
import io.kittenfs.master.registry.ClusterRow;
import io.kittenfs.master.registry.GroupRow;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.PeerId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Creates replicated groups, each with another worker as its preferred leader. The other members
 * are in further zones where possible, and then the workers that belong to the fewest groups; among
 * equal ones, those that follow the leader in the ring of workers. Returns false, and does nothing,
 * when there are other groups by now, when too few workers can vote, or when a known worker has not
 * reported yet and may know more groups.
 *
 * @param groupsBefore the expected number of existing replicated groups
 * @param leaders the indices of the preferred leaders, one for each new group
 * @param workers the indices of the workers that may be members, including the leaders; at least as
 *     many as the cluster keeps copies
 * @param names the permanent ids of the groups, in the order of the leaders
 */
public record CreateGroups(
    int groupsBefore, List<Integer> leaders, List<Integer> workers, List<UUID> names)
    implements RegistryCommand<Boolean> {

  /** Sorts the workers. */
  public CreateGroups {
    leaders = leaders.stream().sorted().distinct().toList();
    workers = workers.stream().sorted().distinct().toList();
    if (leaders.size() != names.size() || !workers.containsAll(leaders)) {
      throw new IllegalArgumentException("not one worker and one name for each group");
    }
  }

  @Override
  public Applied<Boolean> applyTo(RegistrySnapshot snapshot) {
    ClusterRow cluster = snapshot.cluster();
    SortedMap<Integer, PeerId> peers = peers(snapshot);
    List<Group> before = snapshot.view().groups();
    if (cluster.copies() == 1
        || peers.size() < Math.max(cluster.copies(), workers.size())
        || cluster.firstFreeGroupId() + leaders.size() > Group.MAX_ID + 1
        || before.size() != groupsBefore
        || !(snapshot.mayBootstrapMap() || snapshot.slots().isComplete())
        || !snapshot.everyWorkerReported()) {
      return snapshot.answer(false);
    }
    RegistrySnapshot after = snapshot.withNextVersion();
    for (int position = 0; position < leaders.size(); position++) {
      int leader = leaders.get(position);
      Group group =
          Group.replicated(
              after.cluster().firstFreeGroupId(),
              names.get(position),
              members(leader, snapshot).map(worker -> peers.get(worker)).toList(),
              leader);
      after = after.with(GroupRow.created(group));
    }
    return after.answer(true);
  }

  /** The voting ids of the workers that can vote, by index. */
  private SortedMap<Integer, PeerId> peers(RegistrySnapshot snapshot) {
    SortedMap<Integer, PeerId> peers = new TreeMap<>();
    for (int worker : workers) {
      if (snapshot.worker(worker).filter(member -> !member.draining()).isPresent()) {
        snapshot.voter(worker).ifPresent(vote -> peers.put(worker, vote));
      }
    }
    return peers;
  }

  private Stream<Integer> members(int leader, RegistrySnapshot snapshot) {
    List<Group> before = snapshot.view().groups();
    List<Integer> ring = workersAfter(leader);
    Map<Integer, Long> memberships = new TreeMap<>();
    for (int worker : ring) {
      memberships.put(worker, before.stream().filter(group -> group.involves(worker)).count());
    }
    return GroupRules.fillUpMembers(
            List.of(leader),
            snapshot.cluster().copies(),
            ring,
            snapshot::zone,
            Comparator.comparing(memberships::get))
        .stream()
        .sorted();
  }

  /** The other workers in the order of the ring, starting with the one after the leader. */
  private List<Integer> workersAfter(int leader) {
    int position = workers.indexOf(leader);
    return IntStream.range(1, workers.size())
        .mapToObj(step -> workers.get((position + step) % workers.size()))
        .toList();
  }
}
