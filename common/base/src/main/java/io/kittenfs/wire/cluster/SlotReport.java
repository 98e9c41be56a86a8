package io.kittenfs.wire.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.model.cluster.SlotTable;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The report of a group's leader to the master about the group's slots. Reports of other workers
 * are ignored. Immutable.
 *
 * @param owned the slots that the group owns
 * @param lost the slots that the group should own with these epochs according to the master, but
 *     has never owned according to its disk: the disk was lost, or restored from a backup
 * @param released the slots that the group gave away but still has, because the destination is not
 *     known to have taken them, and that the master still lists as the group's own, with the
 *     master's epochs
 * @param sendingTo the groups to which slots may be moving, or may have moved without the master's
 *     knowledge
 * @param group the id of the group; null, and not written, for the solo group of the reporting
 *     worker
 */
public record SlotReport(
    List<SlotRange> owned,
    List<SlotRange> lost,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SlotRange> released,
    Set<Integer> sendingTo,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer group) {
  /** Checks what arrives from other nodes, and copies it. */
  public SlotReport {
    owned = List.copyOf(owned);
    lost = lost == null ? List.of() : List.copyOf(lost);
    released = released == null ? List.of() : List.copyOf(released);
    sendingTo = sendingTo == null ? Set.of() : new TreeSet<>(sendingTo);
    if (Stream.of(owned, lost, released).flatMap(List::stream).anyMatch(SlotReport::isOutOfRange)) {
      throw new IllegalArgumentException("no such slot");
    }
    if (group != null) {
      Group.requireId(group);
    }
  }

  private static boolean isOutOfRange(SlotRange range) {
    return range.to() >= SlotTable.SLOTS;
  }
}
