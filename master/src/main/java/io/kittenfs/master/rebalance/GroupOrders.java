package io.kittenfs.master.rebalance;

import io.kittenfs.master.membership.Clocks;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.registry.GroupRow;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.wire.cluster.GroupOrder;
import io.kittenfs.wire.cluster.GroupReport;
import io.kittenfs.wire.cluster.Heartbeat;
import io.kittenfs.wire.cluster.SlotReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Computes the orders that the master sends to a worker for its replicated groups: a pure function
 * of the registry and the workers' reports.
 *
 * @param copies returns the last report of a worker on its copy of a group, given worker and group
 *     id; empty when the worker is not up, or has no copy
 * @param clocks the clocks of all workers
 * @param remainingMembersAreCaughtUp whether the staying members of a group have all its data;
 *     until then a leaving member stays, and a former one keeps its copy
 * @param outdated returns the outdated claims, as {@link ClusterFacts#renewedOutdatedClaims} does,
 *     given the id of a group and its claims
 * @param isFull whether a worker refuses writes for lack of space, or did a moment ago
 */
public record GroupOrders(
    RegistrySnapshot now,
    int worker,
    Heartbeat heartbeat,
    BiFunction<Integer, Integer, Optional<GroupReport>> copies,
    Clocks clocks,
    Predicate<Group> remainingMembersAreCaughtUp,
    BiFunction<Integer, List<SlotRange>, List<SlotRange>> outdated,
    IntPredicate isFull) {

  /**
   * The orders for the sender of the heartbeat, by rising id of the group. Groups without work are
   * left out.
   */
  public List<GroupOrder> all() {
    SortedMap<Integer, SlotReport> reports = now.trustedSlotReports(worker, heartbeat);
    List<GroupOrder> orders = new ArrayList<>();
    for (GroupRow row : now.groups()) {
      Group group = row.group();
      if (isHeartbeatSender(group.joining())) {
        orders.add(GroupOrder.ofMembers(group));
      } else if (isMember(group)) {
        orderForMember(row, reports.get(group.id())).ifPresent(orders::add);
      } else if (hasCopy(group)
          && (group.isDissolved() || remainingMembersAreCaughtUp.test(group))) {
        orders.add(GroupOrder.leave(group, agreedTerm(group)));
      }
    }
    return orders;
  }

  private Optional<GroupOrder> orderForMember(GroupRow row, SlotReport report) {
    Group group = row.group();
    List<SlotRange> revoked =
        report == null ? List.of() : now.slots().revokedClaims(group.id(), report.owned());
    if (report != null && revoked.isEmpty() && shouldDissolve(group)) {
      return Optional.of(GroupOrder.dissolve(group.withChange(null)));
    }
    List<SlotRange> assignments = report == null ? List.of() : assignments(group, report);
    Integer lead =
        report == null
            ? null
            : LeaderPlacement.nextLeader(
                    group, worker, member -> copies.apply(member, group.id()), clocks, isFull)
                .orElse(null);
    boolean create = row.shouldCreateCopy(worker, heartbeat.voter());
    boolean changes = report != null && shouldChangeMembers(group);
    boolean isNothing =
        !create && assignments.isEmpty() && revoked.isEmpty() && lead == null && !changes;
    return isNothing
        ? Optional.empty()
        : Optional.of(
            new GroupOrder(
                    changes ? group : group.withChange(null), create, assignments, revoked, lead)
                .withTerm(changes ? termOfJoiner(group) : 0));
  }

  /**
   * Whether the group should be dissolved: it is for another number of copies than the cluster
   * keeps, and neither owns slots nor will get any.
   */
  private boolean shouldDissolve(Group group) {
    SlotTable table = now.slots().table();
    return !group.isDissolved()
        && group.copies() != now.view().copies()
        && now.slots().isComplete()
        && table.slotCountOf(group.id()) == 0
        && !(now.rebalance().isRunning()
            && now.rebalance().remainingMoves(table).stream()
                .anyMatch(move -> move.to() == group.id()));
  }

  /**
   * The Raft term that the joining member reports, if it is higher than the leader's term; else 0.
   */
  private long termOfJoiner(Group group) {
    long here = copies.apply(worker, group.id()).map(GroupReport::term).orElse(0L);
    return group
        .joining()
        .flatMap(joiner -> copies.apply(joiner.worker(), group.id()))
        .map(GroupReport::term)
        .filter(term -> term > here)
        .orElse(0L);
  }

  /** The latest term in which the group is known to have agreed on its members; else 0. */
  private long agreedTerm(Group group) {
    return group.members().stream()
        .flatMap(member -> copies.apply(member, group.id()).stream())
        .filter(report -> report.isOf(group) && report.agreed() != null)
        .mapToLong(report -> report.agreed().term())
        .max()
        .orElse(0);
  }

  /**
   * The slots that the group should take. For a recovered group they include those of which it has
   * older data, with which it continues.
   */
  private List<SlotRange> assignments(Group group, SlotReport report) {
    List<SlotRange> older =
        group.recoveries() > 0 ? outdated.apply(group.id(), report.owned()) : List.of();
    return Stream.concat(now.slots().assignmentsOf(group.id()).stream(), older.stream()).toList();
  }

  /**
   * Whether the leader should carry out the planned change of members now. A joining member must
   * have opened its copy, and a member leaves only when the remaining ones have caught up. A leader
   * that should leave hands over the leadership first.
   */
  private boolean shouldChangeMembers(Group group) {
    boolean isReady = group.joining().filter(joiner -> !hasOpenedCopy(joiner, group)).isEmpty();
    boolean mayGo =
        group.leaving().isEmpty()
            || (group.leaving().get().worker() != worker
                && remainingMembersAreCaughtUp.test(group));
    return group.change() != null && isReady && mayGo;
  }

  /**
   * Whether the copy of a joining member is open. The change waits for that, because Ratis may
   * never retry a new member that was still opening.
   */
  private boolean hasOpenedCopy(PeerId joiner, Group group) {
    return copies.apply(joiner.worker(), group.id()).filter(GroupReport::takesPart).isPresent();
  }

  /** Whether the worker is a member under its current voting id, not under one that it lost. */
  private boolean isMember(Group group) {
    return group
        .peerOf(worker)
        .filter(peer -> heartbeat.voter() == null || peer.equals(heartbeat.voter()))
        .isPresent();
  }

  private boolean isHeartbeatSender(Optional<PeerId> peer) {
    return peer.filter(vote -> vote.equals(heartbeat.voter())).isPresent();
  }

  private boolean hasCopy(Group group) {
    return heartbeat.groups().stream().anyMatch(report -> report.group() == group.id());
  }
}
