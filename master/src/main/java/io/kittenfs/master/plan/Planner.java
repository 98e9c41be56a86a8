package io.kittenfs.master.plan;

import static com.google.common.base.Verify.verify;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import io.kittenfs.model.cluster.SlotTable;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Decides which groups slots go to, and which further groups that needs. Its functions are pure.
 */
public final class Planner {
  /**
   * The fraction by which an additional group must lower the fill of the fullest disk to be worth
   * creating. Each group costs memory, and makes the batches of writes smaller.
   */
  private static final double GROUP_TOLERANCE = 0.015;

  /**
   * An additional group is also worth creating if it saves more than this fraction of the moves.
   */
  private static final double MOVE_TOLERANCE = 0.08;

  private Planner() {}

  /**
   * Plans a small set of moves after which all disks fill at the same rate, as far as their groups
   * allow, and groups outside the layout own no slots. Slots without an owner are not moved. The
   * moves alternate between the source groups, so that all sources have work at the same time.
   *
   * <p>Each source moves its slots in rising order. LevelDB finds the end of a slot by skipping to
   * the next row that is not deleted, so in falling order it would pass all slots that have left.
   *
   * @param maxMoves after about this many moves the planning stops, unless more slots must leave
   *     their groups
   */
  public static List<Move> plan(SlotTable table, Layout layout, int maxMoves) {
    if (layout.groups().isEmpty()) {
      return List.of();
    }
    List<Move> moves =
        improveBalance(() -> new Balance(table, layout, List.of()), layout, maxMoves).moves();
    BitSet moved = new BitSet();
    for (Move move : moves) {
      verify(!moved.get(move.slot()), "%s: a plan must move a slot only once", move);
      verify(move.isPending(table) && move.from() != move.to(), "%s must leave the owner", move);
      verify(layout.groups().containsKey(move.to()), "%s must go to a group of the layout", move);
      moved.set(move.slot());
    }
    return interleaveBySourceGroup(moves);
  }

  /** Plans the moves without a limit on their number. */
  public static List<Move> plan(SlotTable table, Layout layout) {
    return plan(table, layout, Integer.MAX_VALUE);
  }

  /**
   * Finds the lowest possible fill in a trial, and then moves slots only until the fill is within
   * the tolerance of it.
   */
  private static Balance improveBalance(
      Supplier<Balance> initialBalance, Layout layout, int maxMoves) {
    double lowest = 0;
    if (layout.tolerance() > 0) {
      Balance trial = initialBalance.get();
      lowest = trial.highestFill();
      while (trial.moveOneSlotIfBetter()) {
        lowest = Math.min(lowest, trial.highestFill());
      }
    }
    Balance balance = initialBalance.get();
    double goal = lowest * (1 + layout.tolerance());
    int steps = 0;
    while (steps < maxMoves && balance.highestFill() > goal && balance.moveOneSlotIfBetter()) {
      steps++;
    }
    return balance;
  }

  private static List<Move> interleaveBySourceGroup(List<Move> moves) {
    Multiset<Integer> seen = HashMultiset.create();
    Map<Move, Integer> turns = Maps.toMap(moves, move -> seen.add(move.from(), 1));
    return moves.stream().sorted(Comparator.comparing(turns::get)).toList();
  }

  /**
   * Proposes additional groups with which the layout would hold noticeably more data, or would be
   * balanced with fewer moves. Each group is given as a list of disks, and the most useful comes
   * first.
   *
   * @param candidates the disks that may be in the new groups
   * @param maxGroups the most groups to return
   */
  public static List<List<Integer>> additionalGroups(
      SlotTable table, Layout layout, List<Integer> candidates, int maxGroups) {
    if (layout.groups().isEmpty() || candidates.size() < layout.copies() || maxGroups <= 0) {
      return List.of();
    }
    Balance ideal =
        improveBalance(() -> new Balance(table, layout, candidates), layout, Integer.MAX_VALUE);
    double fill = ideal.highestFill() * (1 + GROUP_TOLERANCE);
    double moves = ideal.moves().size() * (1 + MOVE_TOLERANCE);
    List<List<Integer>> useful = ideal.addedGroups().stream().limit(maxGroups).toList();
    for (int count = 0; count < useful.size(); count += 1 + count / 4) {
      Layout more = layout.withAdditionalGroups(useful.subList(0, count));
      Balance result =
          improveBalance(() -> new Balance(table, more, List.of()), more, Integer.MAX_VALUE);
      if (result.highestFill() <= fill && result.moves().size() <= moves) {
        return useful.subList(0, count);
      }
    }
    return useful;
  }

  /**
   * Spreads all slots evenly over these groups, as ranges.
   *
   * @param groups at least one
   * @return group by slot
   */
  public static SortedMap<Integer, Integer> assignAllSlotsEvenly(SortedSet<Integer> groups) {
    List<Integer> order = List.copyOf(groups);
    SortedMap<Integer, Integer> spread = new TreeMap<>();
    for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
      spread.put(slot, order.get((int) ((long) slot * order.size() / SlotTable.SLOTS)));
    }
    return spread;
  }

  /**
   * Assigns some slots to new groups, each to the group that owns the fewest.
   *
   * @param slots to assign; their present groups are ignored
   * @param groups at least one
   * @return group by slot
   */
  public static SortedMap<Integer, Integer> assignSlotsEvenly(
      SlotTable table, Collection<Integer> slots, SortedSet<Integer> groups) {
    SortedSet<Integer> given = new TreeSet<>(slots);
    Map<Integer, Integer> counts = new HashMap<>();
    groups.forEach(group -> counts.put(group, 0));
    for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
      if (!given.contains(slot)) {
        counts.computeIfPresent(table.group(slot), (group, count) -> count + 1);
      }
    }
    Comparator<Integer> byCount = Comparator.comparing(counts::get);
    PriorityQueue<Integer> least =
        new PriorityQueue<>(byCount.thenComparing(Comparator.naturalOrder()));
    least.addAll(groups);
    SortedMap<Integer, Integer> spread = new TreeMap<>();
    for (Iterator<Integer> each = given.iterator(); each.hasNext(); ) {
      int group = least.remove();
      spread.put(each.next(), group);
      counts.merge(group, 1, Integer::sum);
      least.add(group);
    }
    return spread;
  }
}
