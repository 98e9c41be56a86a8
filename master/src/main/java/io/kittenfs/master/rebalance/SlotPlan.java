package io.kittenfs.master.rebalance;

import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.membership.MemberFacts;
import io.kittenfs.master.plan.GroupRules;
import io.kittenfs.master.plan.Layout;
import io.kittenfs.master.plan.Move;
import io.kittenfs.master.plan.Planner;
import io.kittenfs.master.registry.Rebalance;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.wire.cluster.MoveProgress;
import io.kittenfs.wire.cluster.MoveProgress.MovingSlot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The moves that are due: a pure function of the cluster's facts. When the groups change, or on
 * request, slots are spread in proportion to the sizes of the disks. At other times slots only
 * leave disks that are close to full, so nothing moves back when space becomes free.
 *
 * @param moves first the slots that are moving already, because they arrive in any case
 * @param newGroups the members of groups that should be created first
 * @param byRoom whether the moves follow the free space, and not the sizes
 * @param waits whether a plan must wait until the members of groups are settled
 */
record SlotPlan(List<Move> moves, List<List<Integer>> newGroups, boolean byRoom, boolean waits) {
  /**
   * The most moves in one plan that relieves nearly full disks. Plans are kept small, so that the
   * moving stops soon if other programs free space on the disk.
   */
  private static final int MAX_MOVES_OFF_FULL_DISKS = 32;

  /**
   * @param isRequested whether to spread the slots even if the groups have not changed
   */
  static SlotPlan of(ClusterFacts facts, RebalanceRules rules, boolean isRequested) {
    return new Decision(facts, rules).plan(isRequested);
  }

  /**
   * The groups that a plan covers. The solo group of a worker that has not reported is left out and
   * keeps its slots, because its disk is unknown.
   */
  static SortedSet<Integer> plannedGroups(ClusterFacts facts) {
    SortedSet<Integer> groups = facts.activeGroups();
    groups.removeIf(group -> facts.member(group).filter(MemberFacts::hasNeverReported).isPresent());
    return groups;
  }

  private static final class Decision {
    private final ClusterFacts facts;
    private final RebalanceRules rules;
    private final Disks disks;
    private final SortedSet<Integer> groups;
    private final List<Move> movesUnderway = new ArrayList<>();

    /**
     * The slot table as it will be once the moving slots have arrived. Slots that cannot move have
     * no owner in it, so that the planner ignores them.
     */
    private SlotTable table;

    Decision(ClusterFacts facts, RebalanceRules rules) {
      this.facts = facts;
      this.rules = rules;
      this.disks = new Disks(facts);
      this.groups = plannedGroups(facts);
      this.table = facts.table();
      facts.activeGroups().stream()
          .filter(group -> !groups.contains(group))
          .forEach(this::leaveOut);
      if (NextStep.hasSlotsToDrain(facts)) {
        // A drain must not wait for workers that may never come back.
        leaveOutWorkersThatAreDown();
      }
      facts.moveProgressByWorker().forEach(this::includeMovesUnderway);
    }

    private void leaveOutWorkersThatAreDown() {
      facts.members().values().stream()
          .filter(worker -> worker.state() == MemberState.DOWN)
          .forEach(worker -> leaveOut(Group.solo(worker.index()).id()));
    }

    private void leaveOut(int group) {
      groups.remove(group);
      SlotTable.Builder then = table.toBuilder();
      table.slotsOf(group).forEach(slot -> then.set(slot, SlotTable.NO_OWNER, 0));
      table = then.build();
    }

    private void includeMovesUnderway(int worker, MoveProgress progress) {
      SlotTable.Builder then = table.toBuilder();
      for (MovingSlot moving : progress.moving()) {
        int slot = moving.slot();
        int from = facts.table().group(slot);
        // The slot may have arrived already: a worker can lead both groups.
        if (from != moving.to()
            && groups.contains(moving.to())
            && facts.snapshot().leads(worker, from)) {
          movesUnderway.add(new Move(slot, from, moving.to()));
          then.set(slot, moving.to(), facts.table().epoch(slot) + 1);
        }
      }
      table = then.build();
    }

    SlotPlan plan(boolean isRequested) {
      boolean isDue = isRequested || isSpreadDue();
      if (disks.areEqual() && !disks.doesAnyLackGrowthHeadroom()) {
        SlotPlan even = isDue ? planByDiskSize(List.of()) : planWithoutNewMoves(false);
        if (!disks.wouldLackGrowthHeadroom(even.moves())) {
          return even;
        }
      }
      if (!tryRetainGroupsWithKnownDisks()) {
        return disks.areEqual() && isDue
            ? planByDiskSize(List.of())
            : planWithoutNewMoves(!disks.areEqual());
      }
      return groups.isEmpty()
          ? new SlotPlan(movesUnderway, proposeFirstGroup(), false, true)
          : planSpreadIfNeeded(isDue).orElseGet(this::relief);
    }

    /** Spreads the slots over disks that are unequal or tight; empty if that is not needed. */
    private Optional<SlotPlan> planSpreadIfNeeded(boolean mustSpread) {
      List<List<Integer>> further =
          disks.areEqual() ? List.of() : proposeAdditionalGroups(disks.layoutBySize(groups));
      boolean hasNewDisk =
          further.stream().flatMap(List::stream).anyMatch(it -> facts.groupsWith(it).isEmpty());
      if (!mustSpread && !hasSlotsInUnplannedGroups() && !hasNewDisk) {
        return Optional.empty();
      }
      SlotPlan bySize = planByDiskSize(further);
      if (!further.isEmpty() || !disks.isAllFreeSpaceKnown()) {
        return Optional.of(bySize);
      }
      return disks.wouldLackGrowthHeadroom(bySize.moves())
          ? Optional.of(planByFreeSpace(false))
          : Optional.of(bySize).filter(plan -> plan.moves().size() > movesUnderway.size());
    }

    private SlotPlan relief() {
      return disks.doesAnyLackGrowthHeadroom() && disks.isAllFreeSpaceKnown()
          ? planByFreeSpace(true)
          : planWithoutNewMoves(false);
    }

    private boolean isSpreadDue() {
      Rebalance last = facts.snapshot().rebalance();
      return !last.groups().equals(plannedGroups(facts))
          || hasSlotsInUnplannedGroups()
          || (!last.byRoom()
              && (last.isRunning() || !last.remainingMoves(facts.table()).isEmpty()));
    }

    private boolean hasSlotsInUnplannedGroups() {
      return table.slotsPerGroup().keySet().stream()
          .anyMatch(group -> group != SlotTable.NO_OWNER && !groups.contains(group));
    }

    /**
     * Removes from the plan's groups those that must give all their slots away, because no worker
     * can replace a drained member. Returns false, and removes nothing, if another group has a
     * member with an unknown disk or is about to change its members.
     */
    private boolean tryRetainGroupsWithKnownDisks() {
      SortedSet<Integer> known = new TreeSet<>();
      for (int id : groups) {
        Group group = facts.snapshot().view().group(id).orElseThrow();
        if (group.members().stream().allMatch(disks::hasKnownSize)
            && group.change() == null
            && (!group.isReplicated() || group.members().size() == group.copies())) {
          known.add(id);
        } else if (!disks.lacksSuccessor(group)) {
          return false;
        }
      }
      groups.retainAll(known);
      return true;
    }

    private SlotPlan planWithoutNewMoves(boolean waitsForMembers) {
      return new SlotPlan(
          movesUnderway, List.of(), facts.snapshot().rebalance().byRoom(), waitsForMembers);
    }

    private SlotPlan planByDiskSize(List<List<Integer>> newGroupMembers) {
      return new SlotPlan(
          moves(disks.layoutBySize(groups), Integer.MAX_VALUE), newGroupMembers, false, false);
    }

    private SlotPlan planByFreeSpace(boolean onlyOffFullDisks) {
      leaveOutWorkersThatAreDown();
      Layout layout = disks.layoutByFreeSpace(groups, onlyOffFullDisks);
      return new SlotPlan(
          moves(layout, onlyOffFullDisks ? MAX_MOVES_OFF_FULL_DISKS : Integer.MAX_VALUE),
          proposeAdditionalGroups(layout),
          true,
          false);
    }

    /**
     * The moves under way, followed by new ones. A slot that is moving gets no second move, because
     * a slot that a plan moves twice would always have a move left. The next plan moves it.
     */
    private List<Move> moves(Layout layout, int maxNewMoves) {
      Set<Integer> moving = movesUnderway.stream().map(Move::slot).collect(Collectors.toSet());
      return Stream.concat(
              movesUnderway.stream(),
              Planner.plan(table, layout, maxNewMoves).stream()
                  .filter(move -> !moving.contains(move.slot())))
          .toList();
    }

    /** The workers that may be members of new groups. */
    private List<Integer> candidateWorkers() {
      return facts.workersEligibleForNewGroups().stream()
          .filter(worker -> facts.isReplicated() && facts.snapshot().everyWorkerReported())
          .filter(worker -> facts.isUp(worker) && disks.hasKnownSize(worker))
          .toList();
    }

    /**
     * Proposes a new group of the disks with the most room, for the case that all existing groups
     * must give their slots away. Empty if there are too few suitable disks.
     */
    private List<List<Integer>> proposeFirstGroup() {
      int copies = facts.snapshot().view().copies();
      List<Integer> members =
          GroupRules.fillUpMembers(
              List.of(),
              copies,
              candidateWorkers(),
              facts.snapshot()::zone,
              Comparator.comparingDouble(worker -> -disks.remainingBytes(worker)));
      return members.size() == copies && spansEnoughZones(members) ? List.of(members) : List.of();
    }

    private List<List<Integer>> proposeAdditionalGroups(Layout layout) {
      List<Integer> candidates = candidateWorkers();
      int limit = rules.maxGroupCountFor(candidates.size()) - facts.replicatedGroups().size();
      return Planner.additionalGroups(table, layout, candidates, limit).stream()
          .filter(this::spansEnoughZones)
          .toList();
    }

    /**
     * Whether these members are in as many zones as the cluster allows. Zones whose workers are
     * down are counted too, so that no group is created without them.
     */
    private boolean spansEnoughZones(List<Integer> members) {
      List<Integer> all = facts.members().keySet().stream().filter(disks::hasKnownSize).toList();
      return facts.snapshot().zones(members).size()
          >= Math.min(members.size(), facts.snapshot().zones(all).size());
    }
  }
}
