package io.kittenfs.keys;

import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Precondition;
import java.util.Optional;

/**
 * What every write can ask for.
 *
 * @param condition must hold, or nothing changes
 * @param idempotencyKey by which a repeated write is recognised, and gets its first result again
 * @param holds whether a value that it deletes or replaces is held: kept so that nothing displaces
 *     it. The write fails with CONFLICT or DISK_FULL if that is impossible
 */
public record ChangeOptions(
    Precondition condition, Optional<IdempotencyKey> idempotencyKey, boolean holds) {
  /** A write that always applies. */
  public static final ChangeOptions NONE =
      new ChangeOptions(new Precondition.None(), Optional.empty(), false);

  /** A write that only creates a key. */
  public static final ChangeOptions IF_ABSENT = NONE.when(new Precondition.Absent());

  /** These options with another condition. */
  public ChangeOptions when(Precondition other) {
    return new ChangeOptions(other, idempotencyKey, holds);
  }
}
