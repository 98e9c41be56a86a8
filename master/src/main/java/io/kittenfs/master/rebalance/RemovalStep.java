package io.kittenfs.master.rebalance;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.membership.LostData;
import io.kittenfs.master.membership.MemberFacts;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.text.WireName;
import io.kittenfs.wire.cluster.WorkerStatus;

/**
 * What an operator must do next to remove a worker.
 *
 * @param obstacle why that step would be refused now; null if no reason is known
 * @param lost what a discard loses; null for the other steps
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RemovalStep(Kind next, String obstacle, LostData lost) {
  /** The requests that remove a worker. */
  public enum Kind implements WireName {
    /** Other workers can take over its data, and must do so first. */
    DRAIN,
    /** It has no data. */
    REMOVE,
    /** It has data that cannot move, or may have some. */
    DISCARD
  }

  /** The next step for a worker. Throws NOT_FOUND if there is no such worker. */
  public static RemovalStep of(ClusterFacts facts, int index) {
    WorkerStatus status = facts.status(index);
    MemberFacts worker = facts.members().get(index);
    boolean isDown = status.state() == MemberState.DOWN;
    boolean hasFailed = worker.disk() != null && worker.disk().failed();
    boolean hasCopies =
        facts.groupsWith(index).stream()
            .anyMatch(group ->
                !isDown
                    || facts.table().slotCountOf(group.id()) > 0
                    || group.copies() == facts.snapshot().view().copies());
    if (hasCopies || (status.slots() > 0 && !isDown && !hasFailed)) {
      return new RemovalStep(
          Kind.DRAIN, MoveObstacles.whyCannotDrain(facts, index).orElse(null), null);
    }
    LostData lost = LostData.of(status);
    return isDown || !lost.isNothing()
        ? new RemovalStep(Kind.DISCARD, null, lost)
        : new RemovalStep(Kind.REMOVE, null, null);
  }
}
