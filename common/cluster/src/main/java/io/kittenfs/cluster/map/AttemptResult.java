package io.kittenfs.cluster.map;

import io.kittenfs.error.KittenException;
import io.kittenfs.error.NotLeaderException;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.transport.NodeHttp;
import io.kittenfs.transport.NodeStream;
import io.kittenfs.wire.ProblemDocument;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/** The result of sending a request to a worker once. */
public sealed interface AttemptResult {
  /** The worker answered for the group that owns the slot. */
  record Answered(NodeStream answer) implements AttemptResult {}

  /** The worker is this node, which answered from its own store. */
  record AnsweredLocally() implements AttemptResult {}

  /**
   * The worker does not own the slot; nothing happened.
   *
   * @param successor the route to the group that took over the slot; empty when the worker names
   *     none, or an impossible one
   */
  record NotOwner(Optional<SlotRoute> successor) implements AttemptResult {
    public static NotOwner of(ProblemDocument problem) {
      Optional<NodeAddress> address = addressAt(problem.successorUrl(), problem.successorUuid());
      if (address.isEmpty() || !isIndex(problem.successor()) || problem.epoch() == null) {
        return new NotOwner(Optional.empty());
      }
      // A refusal that names no group refers to the solo group of the successor.
      int leader = problem.successor();
      int group = problem.group() == null ? Group.solo(leader).id() : problem.group();
      boolean canBe =
          Group.soloWithId(group).map(solo -> solo.isLedBy(leader)).orElse(group <= Group.MAX_ID);
      return new NotOwner(
          Optional.of(new SlotRoute(group, problem.epoch(), leader, address.get()))
              .filter(route -> canBe && group >= 0));
    }
  }

  /**
   * The worker has a copy of the slot but does not lead the slot's group; nothing happened.
   *
   * @param group the id of that group; {@link SlotTable#NO_OWNER} when unknown
   * @param leader the leader of the group; empty when the worker names none, or an impossible one
   * @param address the URL and identity of the leader; empty when they are not given
   */
  record NotLeader(int group, Optional<Group.Leader> leader, Optional<NodeAddress> address)
      implements AttemptResult {
    public static NotLeader of(ProblemDocument problem) {
      boolean isNamed = isIndex(problem.leader()) && problem.term() != null;
      return new NotLeader(
          problem.group() == null ? SlotTable.NO_OWNER : problem.group(),
          isNamed
              ? Optional.of(new Group.Leader(problem.leader(), problem.term()))
              : Optional.empty(),
          addressAt(problem.leaderUrl(), problem.leaderUuid()));
    }

    /** Converts the refusal of a copy in this process. */
    public static NotLeader of(NotLeaderException refusal) {
      return new NotLeader(
          refusal.group(),
          refusal.leader().isEmpty()
              ? Optional.empty()
              : Optional.of(new Group.Leader(refusal.leader().getAsInt(), refusal.term())),
          Optional.empty());
    }
  }

  /** The worker owns the slot but takes no writes now; nothing happened. */
  record Frozen() implements AttemptResult {}

  /** The worker takes no requests now; nothing happened. */
  record Closed(String detail) implements AttemptResult {}

  /** The worker is not answering, and enough requests wait for it already; nothing was sent. */
  record Crowded() implements AttemptResult {}

  /** The worker is known to be down; nothing was sent. */
  record Down(Instant since) implements AttemptResult {}

  /**
   * There was no usable response.
   *
   * @param sent how much of the request may have reached the worker
   */
  record Failed(NodeHttp.SendProgress sent, String why) implements AttemptResult {}

  private static boolean isIndex(Integer index) {
    return index != null && index >= 0 && index <= Member.MAX_INDEX;
  }

  private static Optional<NodeAddress> addressAt(String url, UUID worker) {
    try {
      return url == null
          ? Optional.empty()
          : Optional.of(new NodeAddress(NodeUrl.parse(url), Optional.ofNullable(worker)));
    } catch (KittenException e) {
      return Optional.empty();
    }
  }
}
