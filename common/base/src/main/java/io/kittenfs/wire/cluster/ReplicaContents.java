package io.kittenfs.wire.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.model.cluster.SlotRange;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * The content of a worker's copy of a replicated group: the response to {@code GET
 * /local/groups/{group}/contents}. Immutable.
 *
 * @param name the uuid of the group to which the copy belongs; differs from the group's if the
 *     group was recovered without this copy
 * @param stored the content; null, and not written, while the copy is closed
 * @param retired true if the copy belongs to an earlier peer ID of its worker; else null, and not
 *     written
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ReplicaContents(UUID name, StoredDataSummary stored, Boolean retired) {
  /** Checks what arrives from other nodes. */
  public ReplicaContents {
    Objects.requireNonNull(name, "name");
  }

  /**
   * The data in a copy.
   *
   * @param keys the number of keys
   * @param bytes the sum of the sizes of their values
   * @param lastChange the time of the last change, by the clock of the leader at that time
   * @param owned the slots that the group owns, as far as this copy knows
   * @param leaving the slots that are moving to another group, or were given to one that may not
   *     have them yet, as far as this copy knows
   */
  public record StoredDataSummary(
      long keys, long bytes, Instant lastChange, List<SlotRange> owned, List<Integer> leaving) {
    /** Checks what arrives from other nodes, and copies the lists. */
    public StoredDataSummary {
      Objects.requireNonNull(lastChange, "last_change");
      owned = List.copyOf(owned);
      leaving = List.copyOf(leaving);
    }
  }
}
