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
  private static final int RELIEF_MOVES = 32;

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
  static SortedSet<Integer> groups(ClusterFacts facts) {
    SortedSet<Integer> groups = facts.activeGroups();
    groups.removeIf(group -> facts.member(group).filter(MemberFacts::hasNeverReported).isPresent());
    return groups;
  }

  private static final class Decision {
    private final ClusterFacts facts;
    private final RebalanceRules rules;
    private final Disks disks;
    private final SortedSet<Integer> groups;
    private final List<Move> underway = new ArrayList<>();

    /**
     * The slot table as it will be once the moving slots have arrived. Slots that cannot move have
     * no owner in it, so that the planner ignores them.
     */
    private SlotTable table;

    Decision(ClusterFacts facts, RebalanceRules rules) {
      this.facts = facts;
      this.rules = rules;
      this.disks = new Disks(facts);
      this.groups = groups(facts);
      this.table = facts.table();
      facts.activeGroups().stream()
          .filter(group -> !groups.contains(group))
          .forEach(this::leaveOut);
      if (NextStep.hasSlotsToDrain(facts)) {
        // A drain must not wait for workers that may never come back.
        leaveOutWorkersThatAreDown();
      }
      facts.progress().forEach(this::includeMovesUnderway);
    }

    private void leaveOutWorkersThatAreDown() {
      facts.members().values().stream()
          .filter(worker -> worker.state() == MemberState.DOWN)
          .forEach(worker -> leaveOut(Group.solo(worker.index()).id()));
    }

    private void leaveOut(int group) {
      groups.remove(group);
      SlotTable.Builder then = table.change();
      table.slotsOf(group).forEach(slot -> then.set(slot, SlotTable.NOBODY, 0));
      table = then.build();
    }

    private void includeMovesUnderway(int worker, MoveProgress progress) {
      SlotTable.Builder then = table.change();
      for (MovingSlot moving : progress.moving()) {
        int slot = moving.slot();
        int from = facts.table().group(slot);
        // The slot may have arrived already: a worker can lead both groups.
        if (from != moving.to()
            && groups.contains(moving.to())
            && facts.snapshot().leads(worker, from)) {
          underway.add(new Move(slot, from, moving.to()));
          then.set(slot, moving.to(), facts.table().epoch(slot) + 1);
        }
      }
      table = then.build();
    }

    SlotPlan plan(boolean isRequested) {
      boolean isDue = isRequested || isSpreadDue();
      if (disks.areEqual() && !disks.isAnyTight()) {
        SlotPlan even = isDue ? bySize(List.of()) : planWithoutNewMoves(false);
        if (!disks.wouldBeTight(even.moves())) {
          return even;
        }
      }
      if (!findGroupsWithKnownDisks()) {
        return disks.areEqual() && isDue
            ? bySize(List.of())
            : planWithoutNewMoves(!disks.areEqual());
      }
      return groups.isEmpty()
          ? new SlotPlan(underway, firstGroup(), false, true)
          : spread(isDue).orElseGet(this::relief);
    }

    /** Spreads the slots over disks that are unequal or tight; empty if that is not needed. */
    private Optional<SlotPlan> spread(boolean isDue) {
      List<List<Integer>> further =
          disks.areEqual() ? List.of() : furtherGroups(disks.layoutBySize(groups));
      boolean hasNewDisk =
          further.stream().flatMap(List::stream).anyMatch(it -> facts.groupsWith(it).isEmpty());
      if (!isDue && !hasSlotsInUnplannedGroups() && !hasNewDisk) {
        return Optional.empty();
      }
      SlotPlan bySize = bySize(further);
      if (!further.isEmpty() || !disks.isAllFreeSpaceKnown()) {
        return Optional.of(bySize);
      }
      return disks.wouldBeTight(bySize.moves())
          ? Optional.of(byRoom(false))
          : Optional.of(bySize).filter(plan -> plan.moves().size() > underway.size());
    }

    private SlotPlan relief() {
      return disks.isAnyTight() && disks.isAllFreeSpaceKnown()
          ? byRoom(true)
          : planWithoutNewMoves(false);
    }

    private boolean isSpreadDue() {
      Rebalance last = facts.snapshot().rebalance();
      return !last.groups().equals(groups(facts))
          || hasSlotsInUnplannedGroups()
          || (!last.byRoom()
              && (last.isRunning() || !last.remainingMoves(facts.table()).isEmpty()));
    }

    private boolean hasSlotsInUnplannedGroups() {
      return table.slotsPerGroup().keySet().stream()
          .anyMatch(group -> group != SlotTable.NOBODY && !groups.contains(group));
    }

    /**
     * Removes from the plan's groups those that must give all their slots away, because no worker
     * can replace a drained member. Returns false, and removes nothing, if another group has a
     * member with an unknown disk or is about to change its members.
     */
    private boolean findGroupsWithKnownDisks() {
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

    private SlotPlan planWithoutNewMoves(boolean waits) {
      return new SlotPlan(underway, List.of(), facts.snapshot().rebalance().byRoom(), waits);
    }

    private SlotPlan bySize(List<List<Integer>> further) {
      return new SlotPlan(
          moves(disks.layoutBySize(groups), Integer.MAX_VALUE), further, false, false);
    }

    private SlotPlan byRoom(boolean isRelief) {
      leaveOutWorkersThatAreDown();
      Layout layout = disks.layoutByFreeSpace(groups, isRelief);
      return new SlotPlan(
          moves(layout, isRelief ? RELIEF_MOVES : Integer.MAX_VALUE),
          furtherGroups(layout),
          true,
          false);
    }

    /**
     * The moves under way, followed by new ones. A slot that is moving gets no second move, because
     * a slot that a plan moves twice would always have a move left. The next plan moves it.
     */
    private List<Move> moves(Layout layout, int limit) {
      Set<Integer> moving = underway.stream().map(Move::slot).collect(Collectors.toSet());
      return Stream.concat(
              underway.stream(),
              Planner.plan(table, layout, limit).stream()
                  .filter(move -> !moving.contains(move.slot())))
          .toList();
    }

    /** The workers that may be members of new groups. */
    private List<Integer> candidates() {
      return facts.voters().stream()
          .filter(worker -> facts.isReplicated() && facts.snapshot().everyWorkerReported())
          .filter(worker -> facts.isUp(worker) && disks.hasKnownSize(worker))
          .toList();
    }

    /**
     * Proposes a new group of the disks with the most room, for the case that all existing groups
     * must give their slots away. Empty if there are too few suitable disks.
     */
    private List<List<Integer>> firstGroup() {
      int copies = facts.snapshot().view().copies();
      List<Integer> members =
          GroupRules.complete(
              List.of(),
              copies,
              candidates(),
              facts.snapshot()::zone,
              Comparator.comparingDouble(worker -> -disks.room(worker)));
      return members.size() == copies && spansEnoughZones(members) ? List.of(members) : List.of();
    }

    private List<List<Integer>> furtherGroups(Layout layout) {
      List<Integer> candidates = candidates();
      int limit = rules.mostGroupsFor(candidates.size()) - facts.replicatedGroups().size();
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
