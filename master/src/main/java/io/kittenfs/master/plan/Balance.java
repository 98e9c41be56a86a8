package io.kittenfs.master.plan;

import io.kittenfs.model.cluster.SlotTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A distribution of slots over groups, improved one move at a time so as to minimize the sum of the
 * disks' costs. The weight of a slot is its size plus its expected growth. The cost of a disk rises
 * so steeply with its fill ratio that minimizing the sum nearly minimizes the fill of the fullest
 * disk. The sum is used instead of that maximum because it also falls when only one of two equally
 * full disks gives up a slot. Used by one thread.
 */
final class Balance {
  /** Above this fill, the cost of a disk would overflow. */
  private static final double MAX_FILL = 1e4;

  /**
   * The factor by which the gain of a move must exceed its cost. It keeps rounding errors from
   * moving slots back and forth.
   */
  private static final double MIN_GAIN_FACTOR = 1 + 1e-9;

  /** Stands for the id of a group that does not exist yet. */
  private static final int NEW_GROUP_ID = Integer.MAX_VALUE;

  private final Layout layout;
  private final List<Integer> candidateWorkers;
  private final Map<Integer, Disk> disks = new TreeMap<>();
  private final List<GroupSlots> groupSlots = new ArrayList<>();
  private final int[] originalOwners = new int[SlotTable.SLOTS];
  private final GroupSlots[] owners = new GroupSlots[SlotTable.SLOTS];
  private final double[] bytesBySlot = new double[SlotTable.SLOTS];
  private final double growthPerSlot;

  private static final class Disk {
    final Layout.Disk layoutDisk;
    final double capacity;
    double load;
    double incoming;

    Disk(Layout.Disk layoutDisk, double leastCapacity) {
      this.layoutDisk = layoutDisk;
      this.capacity = Math.max(layoutDisk.capacity(), leastCapacity);
    }

    double fill() {
      return load / capacity;
    }

    double cost(double more) {
      double cost = (load + more) / capacity;
      for (int squarings = 0; squarings < 6; squarings++) {
        cost *= cost;
      }
      return cost * capacity;
    }

    boolean takes(double more) {
      return incoming + more < layoutDisk.room();
    }
  }

  /**
   * A group with its slots, sorted by size. Among slots of equal size, those that move anyway come
   * last, and so are tried first.
   */
  private final class GroupSlots {
    final int group;
    final List<Integer> workers;
    final List<Disk> members;
    final NavigableSet<Integer> slots;
    double price;

    GroupSlots(int group, List<Integer> workers) {
      this.group = group;
      this.workers = workers;
      this.members = workers.stream().map(disks::get).toList();
      this.slots =
          new TreeSet<>(
              Comparator.comparingDouble((Integer slot) -> bytesBySlot[slot])
                  .thenComparing(slot -> originalOwners[slot] != group)
                  .thenComparing(Comparator.naturalOrder()));
    }
  }

  /**
   * Starts from the owners in the slot table. Slots whose group is not in the layout are reassigned
   * to groups that are.
   *
   * @param candidateWorkers the disks from which further groups are formed as needed; empty to add
   *     no groups
   */
  Balance(SlotTable table, Layout layout, List<Integer> candidateWorkers) {
    this.layout = layout;
    this.candidateWorkers = candidateWorkers;
    double stored = 0;
    int count = 0;
    for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
      originalOwners[slot] = table.group(slot);
      if (originalOwners[slot] != SlotTable.NO_OWNER) {
        bytesBySlot[slot] = layout.slotBytes().applyAsDouble(slot);
        stored += bytesBySlot[slot];
        count++;
      }
    }
    // Assume that the data will grow by half of the free space. If it were assumed to fill all of
    // it, the growth would hide the present sizes, and a disk that one large slot has filled would
    // look like any other.
    double expected = Math.max((layout.bestCapacity() - stored) / 2, Math.max(1e-3, stored / 1000));
    this.growthPerSlot = expected / Math.max(1, count);
    double leastCapacity = (stored + expected) / MAX_FILL;
    layout.disks().forEach((index, disk) -> disks.put(index, new Disk(disk, leastCapacity)));
    Map<Integer, GroupSlots> byGroup = new TreeMap<>();
    layout.groups().forEach((group, workers) -> byGroup.put(group, new GroupSlots(group, workers)));
    groupSlots.addAll(byGroup.values());
    List<Integer> homeless = new ArrayList<>();
    for (int slot = SlotTable.SLOTS - 1; slot >= 0; slot--) {
      if (byGroup.containsKey(originalOwners[slot])) {
        assignSlot(slot, byGroup.get(originalOwners[slot]));
      } else if (originalOwners[slot] != SlotTable.NO_OWNER) {
        homeless.add(slot);
      }
    }
    homeless.sort(Comparator.comparingDouble(slot -> -bytesBySlot[slot]));
    homeless.forEach(this::place);
  }

  private void place(int slot) {
    addEmptiestGroup();
    Comparator<GroupSlots> byCost =
        Comparator.comparing((GroupSlots to) -> !fits(slot, List.of(), to))
            .thenComparingDouble(
                to -> costChange(to.members, List.of(), sizeWithExpectedGrowth(slot)));
    assignSlot(slot, groupSlots.stream().min(byCost).orElseThrow());
  }

  private double sizeWithExpectedGrowth(int slot) {
    return bytesBySlot[slot] + growthPerSlot;
  }

  private void assignSlot(int slot, GroupSlots to) {
    if (owners[slot] != null) {
      owners[slot].slots.remove(slot);
      updateDiskLoads(slot, owners[slot], -1);
    }
    owners[slot] = to;
    to.slots.add(slot);
    updateDiskLoads(slot, to, 1);
  }

  private void updateDiskLoads(int slot, GroupSlots share, int plusOrMinusOne) {
    List<Integer> before = layout.groups().getOrDefault(originalOwners[slot], List.of());
    for (int worker : share.workers) {
      Disk disk = disks.get(worker);
      disk.load += plusOrMinusOne * sizeWithExpectedGrowth(slot);
      disk.incoming += before.contains(worker) ? 0 : plusOrMinusOne * bytesBySlot[slot];
    }
  }

  /** Moves one slot so that the cost falls; false if none can. */
  boolean moveOneSlotIfBetter() {
    addEmptiestGroup();
    for (GroupSlots share : groupSlots) {
      share.price = share.members.stream().mapToDouble(disk -> disk.cost(0) / disk.capacity).sum();
    }
    List<GroupSlots> sources = new ArrayList<>(groupSlots);
    sources.removeIf(share -> share.members.stream().noneMatch(disk -> disk.layoutDisk.sheds()));
    sources.sort(Comparator.comparingDouble(share -> -share.price));
    for (GroupSlots from : sources) {
      double tried = Double.MAX_VALUE;
      for (int slot : from.slots.descendingSet()) {
        // A slot of about the same weight would fail, too.
        if (sizeWithExpectedGrowth(slot) < tried * 0.8) {
          tried = sizeWithExpectedGrowth(slot);
          Optional<GroupSlots> to = destination(slot, from);
          if (to.isPresent()) {
            assignSlot(slot, to.get());
            return true;
          }
        }
      }
    }
    return false;
  }

  private Optional<GroupSlots> destination(int slot, GroupSlots from) {
    GroupSlots best = null;
    double bestGain = 0;
    double bestCost = 0;
    for (GroupSlots to : groupSlots) {
      double gain = -costChange(from.members, to.members, -sizeWithExpectedGrowth(slot));
      double cost = costChange(to.members, from.members, sizeWithExpectedGrowth(slot));
      // Subtracts gain from gain and cost from cost, so that a large gain does not round away the
      // difference of small costs.
      boolean isBetter = best == null || (gain - bestGain) + (bestCost - cost) > 0;
      if (gain > cost * MIN_GAIN_FACTOR && isBetter && fits(slot, from.members, to)) {
        best = to;
        bestGain = gain;
        bestCost = cost;
      }
    }
    return Optional.ofNullable(best);
  }

  private static double costChange(List<Disk> disks, List<Disk> excludedDisks, double addedBytes) {
    double sum = 0;
    for (Disk disk : disks) {
      sum += excludedDisks.contains(disk) ? 0 : disk.cost(addedBytes) - disk.cost(0);
    }
    return sum;
  }

  private boolean fits(int slot, List<Disk> sourceDisks, GroupSlots to) {
    return to.group == originalOwners[slot]
        || GroupRules.hasRoomForSlot(
            sourceDisks, to.members, disk -> !disk.takes(bytesBySlot[slot]));
  }

  /** The highest fill ratio among the disks from which slots may be moved away. */
  double highestFill() {
    return disks.values().stream()
        .filter(disk -> disk.layoutDisk.sheds())
        .mapToDouble(Disk::fill)
        .max()
        .orElse(0);
  }

  /** Adds the group of the emptiest candidates in as many zones as possible, unless it exists. */
  private void addEmptiestGroup() {
    if (candidateWorkers.isEmpty()) {
      return;
    }
    groupSlots.removeIf(share -> share.group == NEW_GROUP_ID && share.slots.isEmpty());
    List<Integer> chosen =
        GroupRules.fillUpMembers(
            List.of(),
            layout.copies(),
            candidateWorkers,
            worker -> disks.get(worker).layoutDisk.zone(),
            Comparator.comparingDouble(
                worker -> disks.get(worker).fill() + growthPerSlot / disks.get(worker).capacity));
    if (groupSlots.stream().noneMatch(share -> share.workers.containsAll(chosen))) {
      groupSlots.add(new GroupSlots(NEW_GROUP_ID, chosen));
    }
  }

  /** The disks of the added groups that have slots, those with the most first. */
  List<List<Integer>> addedGroups() {
    return groupSlots.stream()
        .filter(share -> share.group == NEW_GROUP_ID && !share.slots.isEmpty())
        .sorted(Comparator.comparingInt(share -> -share.slots.size()))
        .map(share -> share.workers)
        .toList();
  }

  /** The moves from the table to this distribution, by rising slot. */
  List<Move> moves() {
    List<Move> moves = new ArrayList<>();
    for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
      if (owners[slot] != null && owners[slot].group != originalOwners[slot]) {
        moves.add(new Move(slot, originalOwners[slot], owners[slot].group));
      }
    }
    return moves;
  }
}
