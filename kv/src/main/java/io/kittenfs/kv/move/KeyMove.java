package io.kittenfs.kv.move;

import io.kittenfs.model.Key;
import io.kittenfs.model.bucket.Versioning;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The request to move one object. Immutable.
 *
 * @param etag the ETag that the source must have
 * @param replaced the ETag that the target must have, or {@link #ANY}; empty if it must not exist
 * @param modified the target's time of modification; empty for that of the source
 * @param isBack whether it reverts a move, and so may exceed the quota as an undo may
 * @param restores whether the source gets its former value back, instead of being deleted
 */
public record KeyMove(
    Key from,
    Key to,
    String etag,
    Optional<String> replaced,
    Optional<Instant> modified,
    boolean isBack,
    boolean restores) {
  /** Stands for a target with any value, or with none. */
  public static final String ANY = "*";

  /** The names of the parameters beside the source and its ETag. */
  public static final List<String> PARAMETERS =
      List.of("to", "replace", "modified_at", "back", "restore");

  /** Whether a value becomes an old version when it is deleted or replaced. */
  static boolean leavesVersion(Versioning versioning, boolean hasVersionId) {
    return hasVersionId || versioning == Versioning.ENABLED;
  }
}
