package io.kittenfs.wire.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.SortedMap;

/**
 * The digests of a worker's copy of a replicated group at a checkpoint: the response to {@code GET
 * /local/groups/{group}/digest}. Immutable.
 *
 * @param rest the digest of everything outside the slots; null, and not written, if the copy does
 *     not have this checkpoint
 * @param slots the digest of each slot, by its number; null, and not written, in the same case
 * @param damage a description of the copy's damage; null, and not written, when none is known
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ReplicaDigest(Long rest, SortedMap<Integer, Long> slots, String damage) {
  /** Whether the copy has the checkpoint, so that it can be compared. */
  public boolean isThere() {
    return rest != null && slots != null;
  }

  /** Whether both copies have the same content. Both must have the checkpoint. */
  public boolean isSameAs(ReplicaDigest other) {
    return rest.equals(other.rest) && slots.equals(other.slots);
  }
}
