package io.kittenfs.master.health;

import com.google.common.base.Joiner;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.membership.MemberFacts;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.ProblemType;
import java.util.List;
import java.util.Optional;

/**
 * Reports diverged copies: those that contain changes which the rest of their group has lost, for
 * example after a machine was restored from a snapshot.
 */
final class DivergedCopies {
  private DivergedCopies() {}

  /** The problem of this group; empty if none of its copies has diverged. */
  static Optional<FoundProblem> of(ClusterFacts facts, Group group) {
    List<Integer> workers =
        facts.members().values().stream()
            .filter(worker -> worker.hasDivergedFrom(group))
            .map(MemberFacts::index)
            .toList();
    if (workers.isEmpty()) {
      return Optional.empty();
    }
    List<Integer> others = group.members().stream().filter(it -> !workers.contains(it)).toList();
    boolean areMost = 2 * others.size() < group.members().size() && !others.isEmpty();
    return Optional.of(
        new FoundProblem(
            ProblemType.COPY_DIVERGED,
            "disk set " + group.id(),
            "Disk set %d has lost changes that the copy on disk %s still has, as after a snapshot of a machine was put back. That copy is kept."
                .formatted(group.id(), Joiner.on(" and ").join(workers)),
            areMost
                ? "Stop the server of disk %s until the disk set works again, and then start it. `kittenfs status` then names the next step."
                    .formatted(Joiner.on(" and ").join(others))
                : ("To get them back, stop all writes, and run `kittenfs backup FILE` and"
                        + " `kittenfs cluster recover %1$d %2$d --accept-loss`. Once `kittenfs status"
                        + " --check` passes, run `kittenfs restore --missing FILE`. To give them up,"
                        + " stop the server of disk %2$d, remove the folder cluster/%1$d from that disk,"
                        + " and start the server.")
                    .formatted(group.id(), workers.get(0))));
  }
}
