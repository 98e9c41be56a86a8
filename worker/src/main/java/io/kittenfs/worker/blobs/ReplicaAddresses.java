package io.kittenfs.worker.blobs;

import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.wire.cluster.ClusterView;
import java.util.List;
import java.util.stream.Stream;

/**
 * The addresses of the other copies of a replicated group.
 *
 * @param needed how many of the other members make a majority together with this worker
 * @param members the other members whose addresses this worker knows
 * @param joining the worker that is joining the group, if any; it already receives new files
 * @param others all other workers: a former member may have a file that the members lack
 */
public record ReplicaAddresses(
    int needed, List<NodeAddress> members, List<NodeAddress> joining, List<NodeAddress> others) {
  /**
   * The addresses for a group, from a worker's view of its cluster.
   *
   * @param ownWorkerIndex the index of that worker; null while it has none
   */
  public static ReplicaAddresses of(Group group, ClusterView view, Integer ownWorkerIndex) {
    return new ReplicaAddresses(
        group.members().size() / 2,
        addresses(group.members().stream(), view, ownWorkerIndex),
        addresses(group.joining().map(PeerId::worker).stream(), view, ownWorkerIndex),
        addresses(
            view.members().stream()
                .filter(member -> !member.removed())
                .map(Member::index)
                .filter(worker -> !group.involves(worker)),
            view,
            ownWorkerIndex));
  }

  private static List<NodeAddress> addresses(
      Stream<Integer> workers, ClusterView view, Integer ownWorkerIndex) {
    return workers
        .filter(worker -> !worker.equals(ownWorkerIndex))
        .flatMap(worker -> view.member(worker).stream())
        .map(Member::address)
        .toList();
  }

  /** The members, then the worker that is joining. */
  List<NodeAddress> copies() {
    return Stream.of(members, joining).flatMap(List::stream).distinct().toList();
  }
}
