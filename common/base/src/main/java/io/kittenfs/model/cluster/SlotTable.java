package io.kittenfs.model.cluster;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Which {@linkplain Group group} owns each slot of the cluster, and under which epoch. In JSON a
 * list of {@code [from, to, group, epoch]}, where slots that never had an owner are left out.
 * Immutable.
 */
public final class SlotTable {
  /** How many slots a cluster has. */
  public static final int SLOTS = 1024;

  /** Stands for the group of a slot without an owner. */
  public static final int NO_OWNER = -1;

  /** No slot has an owner. */
  public static final SlotTable EMPTY = new Builder(null).build();

  private final int[] groups;
  private final long[] epochs;

  private SlotTable(int[] groups, long[] epochs) {
    this.groups = groups;
    this.epochs = epochs;
  }

  /** The id of the group that owns this slot, or {@link #NO_OWNER}. */
  public int group(int slot) {
    return groups[slot];
  }

  /** Rises whenever the slot goes to another group; 0 before the first. */
  public long epoch(int slot) {
    return epochs[slot];
  }

  /** The slots of this group, in ascending order. */
  public IntStream slotsOf(int group) {
    return IntStream.range(0, SLOTS).filter(slot -> groups[slot] == group);
  }

  /** How many slots this group owns; with {@link #NO_OWNER}, how many have no owner. */
  public int slotCountOf(int group) {
    int count = 0;
    for (int owner : groups) {
      count += owner == group ? 1 : 0;
    }
    return count;
  }

  /** How many slots each group owns, by its id; without {@link #NO_OWNER}. */
  public Map<Integer, Integer> slotsPerGroup() {
    Map<Integer, Integer> counts = new HashMap<>();
    ranges().forEach(it -> counts.merge((int) it[2], (int) (it[1] - it[0] + 1), Integer::sum));
    counts.remove(NO_OWNER);
    return counts;
  }

  /** Whether no group ever owned a slot. */
  public boolean isEmpty() {
    return equals(EMPTY);
  }

  /**
   * Combines both tables: for each slot, the entry with the higher epoch is right, or this table's
   * when they agree.
   */
  public SlotTable merge(SlotTable other) {
    Builder merged = toBuilder();
    for (int slot = 0; slot < SLOTS; slot++) {
      if (other.epochs[slot] > epochs[slot]) {
        merged.set(slot, other.groups[slot], other.epochs[slot]);
      }
    }
    return merged.build();
  }

  /** This table after changes, which have an epoch above 0 for each slot that they change. */
  public SlotTable with(SlotTable changes) {
    Builder changed = toBuilder();
    for (int slot = 0; slot < SLOTS; slot++) {
      if (changes.epochs[slot] > 0) {
        changed.set(slot, changes.groups[slot], changes.epochs[slot]);
      }
    }
    return changed.build();
  }

  /** The epochs of all slots, in order. */
  public List<Long> epochs() {
    return Arrays.stream(epochs).boxed().toList();
  }

  /** A builder that starts with the content of this table. */
  public Builder toBuilder() {
    return new Builder(this);
  }

  /** Makes tables. Used by one thread. */
  public static final class Builder {
    private final int[] groups;
    private final long[] epochs;

    private Builder(SlotTable from) {
      groups = from == null ? new int[SLOTS] : from.groups.clone();
      epochs = from == null ? new long[SLOTS] : from.epochs.clone();
      if (from == null) {
        Arrays.fill(groups, NO_OWNER);
      }
    }

    /**
     * Sets the owner of a slot.
     *
     * @param group the id of a group, or {@link #NO_OWNER}
     */
    public Builder set(int slot, int group, long epoch) {
      if (group < NO_OWNER || group > Group.MAX_ID || epoch < 0) {
        throw new IllegalArgumentException("no group of a slot: " + group + ", epoch " + epoch);
      }
      groups[slot] = group;
      epochs[slot] = epoch;
      return this;
    }

    /** The table as it is now. */
    public SlotTable build() {
      return new SlotTable(groups.clone(), epochs.clone());
    }
  }

  /**
   * The table of these ranges.
   *
   * @param ranges of {@code from, to, group, epoch}; later ones overrule
   */
  @JsonCreator
  public static SlotTable ofRanges(List<long[]> ranges) {
    Builder table = new Builder(null);
    for (long[] range : ranges) {
      if (range.length < 4 || range[0] < 0 || range[1] >= SLOTS) {
        throw new IllegalArgumentException("a range of slots is from, to, group, epoch");
      }
      for (int slot = (int) range[0]; slot <= range[1]; slot++) {
        table.set(slot, Math.toIntExact(range[2]), range[3]);
      }
    }
    return table.build();
  }

  /** The ranges from which {@link #ofRanges} makes this table. */
  @JsonValue
  public List<long[]> ranges() {
    List<long[]> ranges = new ArrayList<>();
    for (int from = 0, to; from < SLOTS; from = to) {
      to = from + 1;
      while (to < SLOTS && groups[to] == groups[from] && epochs[to] == epochs[from]) {
        to++;
      }
      if (groups[from] != NO_OWNER || epochs[from] > 0) {
        ranges.add(new long[] {from, to - 1, groups[from], epochs[from]});
      }
    }
    return ranges;
  }

  /**
   * The slots that a group owns, as ranges with their epochs. A leader reports its slots in this
   * form.
   */
  public List<SlotRange> rangesOf(int group) {
    return ranges().stream()
        .filter(range -> range[2] == group)
        .map(range -> new SlotRange((int) range[0], (int) range[1], range[3]))
        .toList();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SlotTable table
        && Arrays.equals(groups, table.groups)
        && Arrays.equals(epochs, table.epochs);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(groups) + Arrays.hashCode(epochs);
  }

  /** The ranges, for logs. */
  @Override
  public String toString() {
    return ranges().stream().map(Arrays::toString).toList().toString();
  }
}
