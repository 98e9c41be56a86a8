package io.kittenfs.wire;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.text.WireName;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * A worker's copy of a key: the response to {@code GET /local/explain/{key}}.
 *
 * @param index the index of the worker
 * @param role the role of the worker for the slot, such as {@code owned}; in a replicated group its
 *     role in the group, such as {@code follower}
 * @param epoch the epoch of the slot, as far as this copy knows
 * @param etag the entity tag of the value; null when there is no such key
 * @param digest the SHA-256 of the value, 64 lower-case hex digits; null without an etag
 * @param size the size of the value in bytes; null without an etag
 * @param applied in a replicated group, the index of the last log entry in this copy; otherwise
 *     null
 * @param lag the number of entries that the leader's copy has and this one lacks; null if it is
 *     unknown, and in a worker's own response
 * @param blob whether this copy has the file of a large value; null if the value needs no file
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record KeyReplica(
    int index,
    String role,
    long epoch,
    @JsonInclude String etag,
    String digest,
    Long size,
    Long applied,
    Long lag,
    Blob blob)
    implements KeyReplicaBuilder.With {
  /** Whether the file of a value is present. */
  public enum Blob implements WireName {
    /** The copy has the file. */
    PRESENT,
    /** The copy must still fetch the file from another member. */
    MISSING;
  }

  /**
   * This report with its lag filled in, given the index of the last log entry that the leader has
   * applied.
   */
  public KeyReplica withLagBehind(long leaderAppliedIndex) {
    return applied == null ? this : withLag(Math.max(0, leaderAppliedIndex - applied));
  }
}
