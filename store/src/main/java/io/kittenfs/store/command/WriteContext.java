package io.kittenfs.store.command;

import io.kittenfs.store.record.Layer;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * What all writes of a key have in common. Immutable.
 *
 * @param author names the token that the request has; may be empty
 * @param keptIn where a value goes that the write deletes or replaces, unless it becomes an old
 *     version: {@link Layer#KEPT} or {@link Layer#HELD}; empty if it is dropped
 * @param lockTimes empty in a store that never had bucket rules, and so has no locks
 * @param once present if a repeat of the request must get the same result
 */
@RecordBuilder
public record WriteContext(
    String author,
    Optional<Layer> keptIn,
    Optional<LockTimes> lockTimes,
    Optional<RememberedRequest> once)
    implements WriteContextBuilder.With {
  /** For what the store does by itself. */
  public static final WriteContext NONE =
      new WriteContext("", Optional.empty(), Optional.empty(), Optional.empty());

  /** Whether a displaced value is kept for undo, or held. */
  public boolean keeps() {
    return keptIn.isPresent();
  }

  /** Whether the write has only the right safe_write. */
  public boolean holds() {
    return keptIn.equals(Optional.of(Layer.HELD));
  }
}
