package io.kittenfs.master.plan;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.kittenfs.model.cluster.Group;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;

/**
 * The disks over which slots are spread. Immutable.
 *
 * @param disks by the index of their worker
 * @param groups the disks of each group that may own slots, by id; all groups have the same number
 *     of disks
 * @param slotBytes the size of each slot
 * @param tolerance the fraction by which the fill of the fullest disk may exceed the lowest
 *     achievable fill; a higher tolerance saves moves
 */
public record Layout(
    SortedMap<Integer, Disk> disks,
    SortedMap<Integer, List<Integer>> groups,
    IntToDoubleFunction slotBytes,
    double tolerance) {
  /** The usual {@link #tolerance}. */
  public static final double TOLERANCE = 0.01;

  /**
   * A disk; sizes are in bytes.
   *
   * @param zone the zone of its worker; the disks of a zone fail together
   * @param capacity how much the disk can hold, including what it has
   * @param room how much more the disk can take before any slot has left it
   * @param sheds whether slots may be moved to relieve this disk
   */
  public record Disk(String zone, double capacity, double room, boolean sheds) {
    /** A disk of which only the size matters. */
    public static Disk ofSize(String zone, double size) {
      return new Disk(zone, size, size, true);
    }
  }

  /** Copies the maps. */
  public Layout {
    disks = ImmutableSortedMap.copyOfSorted(disks);
    groups = ImmutableSortedMap.copyOfSorted(groups);
  }

  /** The layout in which all these groups get equal shares. */
  public static Layout withEqualShares(SortedSet<Integer> groups) {
    return new Layout(
        Maps.asMap(groups, group -> Disk.ofSize(group.toString(), 1)),
        Maps.asMap(groups, List::of),
        slot -> 0,
        0);
  }

  /** This layout with further groups, under ids that no group has. */
  Layout withAdditionalGroups(List<List<Integer>> membersOfNewGroups) {
    SortedMap<Integer, List<Integer>> all = new TreeMap<>(groups);
    membersOfNewGroups.forEach(members -> all.put(Group.MAX_ID + all.size(), members));
    return new Layout(disks, all, slotBytes, tolerance);
  }

  int copies() {
    return groups.get(groups.firstKey()).size();
  }

  /** How much the disks could hold with any groups, if no zone has two copies of a value. */
  double bestCapacity() {
    Map<String, Double> zones = new HashMap<>();
    disks.values().forEach(disk -> zones.merge(disk.zone(), disk.capacity(), Double::sum));
    List<Double> sizes =
        (zones.size() >= copies()
                ? zones.values().stream()
                : disks.values().stream().map(Disk::capacity))
            .sorted()
            .toList();
    // A zone holds at most one copy of each value, however large it is. So for each number of
    // largest zones, the remaining zones must hold the remaining copies.
    double rest = sizes.stream().mapToDouble(Double::doubleValue).sum();
    double best = Double.MAX_VALUE;
    for (int largest = 0; largest < copies(); largest++) {
      best = Math.min(best, rest / (copies() - largest));
      rest -= sizes.get(sizes.size() - 1 - largest);
    }
    return best;
  }
}
