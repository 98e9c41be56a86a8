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
  private static final double MIN_GAIN = 1 + 1e-9;

  /** Stands for the id of a group that does not exist yet. */
  private static final int NEW_GROUP_ID = Integer.MAX_VALUE;

  private final Layout layout;
  private final List<Integer> candidates;
  private final Map<Integer, Disk> disks = new TreeMap<>();
  private final List<Share> shares = new ArrayList<>();
  private final int[] originalOwners = new int[SlotTable.SLOTS];
  private final Share[] owners = new Share[SlotTable.SLOTS];
  private final double[] bytes = new double[SlotTable.SLOTS];
  private final double growthPerSlot;

  private static final class Disk {
    final Layout.Disk given;
    final double capacity;
    double load;
    double incoming;

    Disk(Layout.Disk given, double leastCapacity) {
      this.given = given;
      this.capacity = Math.max(given.capacity(), leastCapacity);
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
      return incoming + more < given.room();
    }
  }

  /**
   * A group with its slots, sorted by size. Among slots of equal size, those that move anyway come
   * last, and so are tried first.
   */
  private final class Share {
    final int group;
    final List<Integer> workers;
    final List<Disk> members;
    final NavigableSet<Integer> slots;
    double price;

    Share(int group, List<Integer> workers) {
      this.group = group;
      this.workers = workers;
      this.members = workers.stream().map(disks::get).toList();
      this.slots =
          new TreeSet<>(
              Comparator.comparingDouble((Integer slot) -> bytes[slot])
                  .thenComparing(slot -> originalOwners[slot] != group)
                  .thenComparing(Comparator.naturalOrder()));
    }
  }

  /**
   * Starts from the owners in the slot table. Slots whose group is not in the layout are reassigned
   * to groups that are.
   *
   * @param candidates the disks from which further groups are formed as needed; empty to add no
   *     groups
   */
  Balance(SlotTable table, Layout layout, List<Integer> candidates) {
    this.layout = layout;
    this.candidates = candidates;
    double stored = 0;
    int count = 0;
    for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
      originalOwners[slot] = table.group(slot);
      if (originalOwners[slot] != SlotTable.NOBODY) {
        bytes[slot] = layout.slotBytes().applyAsDouble(slot);
        stored += bytes[slot];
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
    Map<Integer, Share> byGroup = new TreeMap<>();
    layout.groups().forEach((group, workers) -> byGroup.put(group, new Share(group, workers)));
    shares.addAll(byGroup.values());
    List<Integer> homeless = new ArrayList<>();
    for (int slot = SlotTable.SLOTS - 1; slot >= 0; slot--) {
      if (byGroup.containsKey(originalOwners[slot])) {
        give(slot, byGroup.get(originalOwners[slot]));
      } else if (originalOwners[slot] != SlotTable.NOBODY) {
        homeless.add(slot);
      }
    }
    homeless.sort(Comparator.comparingDouble(slot -> -bytes[slot]));
    homeless.forEach(this::place);
  }

  private void place(int slot) {
    addEmptiestGroup();
    Comparator<Share> byCost =
        Comparator.comparing((Share to) -> !fits(slot, List.of(), to))
            .thenComparingDouble(to -> costChange(to.members, List.of(), weight(slot)));
    give(slot, shares.stream().min(byCost).orElseThrow());
  }

  private double weight(int slot) {
    return bytes[slot] + growthPerSlot;
  }

  private void give(int slot, Share to) {
    if (owners[slot] != null) {
      owners[slot].slots.remove(slot);
      updateDiskLoads(slot, owners[slot], -1);
    }
    owners[slot] = to;
    to.slots.add(slot);
    updateDiskLoads(slot, to, 1);
  }

  private void updateDiskLoads(int slot, Share share, int sign) {
    List<Integer> before = layout.groups().getOrDefault(originalOwners[slot], List.of());
    for (int worker : share.workers) {
      Disk disk = disks.get(worker);
      disk.load += sign * weight(slot);
      disk.incoming += before.contains(worker) ? 0 : sign * bytes[slot];
    }
  }

  /** Moves one slot so that the cost falls; false if none can. */
  boolean improve() {
    addEmptiestGroup();
    for (Share share : shares) {
      share.price = share.members.stream().mapToDouble(disk -> disk.cost(0) / disk.capacity).sum();
    }
    List<Share> sources = new ArrayList<>(shares);
    sources.removeIf(share -> share.members.stream().noneMatch(disk -> disk.given.sheds()));
    sources.sort(Comparator.comparingDouble(share -> -share.price));
    for (Share from : sources) {
      double tried = Double.MAX_VALUE;
      for (int slot : from.slots.descendingSet()) {
        // A slot of about the same weight would fail, too.
        if (weight(slot) < tried * 0.8) {
          tried = weight(slot);
          Optional<Share> to = destination(slot, from);
          if (to.isPresent()) {
            give(slot, to.get());
            return true;
          }
        }
      }
    }
    return false;
  }

  private Optional<Share> destination(int slot, Share from) {
    Share best = null;
    double bestGain = 0;
    double bestCost = 0;
    for (Share to : shares) {
      double gain = -costChange(from.members, to.members, -weight(slot));
      double cost = costChange(to.members, from.members, weight(slot));
      // Subtracts gain from gain and cost from cost, so that a large gain does not round away the
      // difference of small costs.
      boolean isBetter = best == null || (gain - bestGain) + (bestCost - cost) > 0;
      if (gain > cost * MIN_GAIN && isBetter && fits(slot, from.members, to)) {
        best = to;
        bestGain = gain;
        bestCost = cost;
      }
    }
    return Optional.ofNullable(best);
  }

  private static double costChange(List<Disk> disks, List<Disk> except, double more) {
    double sum = 0;
    for (Disk disk : disks) {
      sum += except.contains(disk) ? 0 : disk.cost(more) - disk.cost(0);
    }
    return sum;
  }

  private boolean fits(int slot, List<Disk> from, Share to) {
    return to.group == originalOwners[slot]
        || GroupRules.hasRoom(from, to.members, disk -> !disk.takes(bytes[slot]));
  }

  /** The highest fill ratio among the disks from which slots may be moved away. */
  double highestFill() {
    return disks.values().stream()
        .filter(disk -> disk.given.sheds())
        .mapToDouble(Disk::fill)
        .max()
        .orElse(0);
  }

  /** Adds the group of the emptiest candidates in as many zones as possible, unless it exists. */
  private void addEmptiestGroup() {
    if (candidates.isEmpty()) {
      return;
    }
    shares.removeIf(share -> share.group == NEW_GROUP_ID && share.slots.isEmpty());
    List<Integer> chosen =
        GroupRules.complete(
            List.of(),
            layout.copies(),
            candidates,
            worker -> disks.get(worker).given.zone(),
            Comparator.comparingDouble(
                worker -> disks.get(worker).fill() + growthPerSlot / disks.get(worker).capacity));
    if (shares.stream().noneMatch(share -> share.workers.containsAll(chosen))) {
      shares.add(new Share(NEW_GROUP_ID, chosen));
    }
  }

  /** The disks of the added groups that have slots, those with the most first. */
  List<List<Integer>> addedGroups() {
    return shares.stream()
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
