package io.kittenfs.store.command;

import io.kittenfs.store.record.Layer;
import java.util.Optional;

/**
 * Whether a command drops, keeps for undo, or holds a value that it deletes or replaces. Does not
 * apply to a value that becomes an old version.
 *
 * @param keptIn empty if the value is dropped
 * @param author names the token that the command comes from; may be empty
 * @param isOfFormat4 whether the command acts as the {@link Format4Commands} do
 */
record Retention(Optional<Layer> keptIn, String author, boolean isOfFormat4) {
  /**
   * The default, unless a wrapping command sets another retention: the displaced value is dropped.
   */
  static final Retention NONE = new Retention(Optional.empty(), "", true);

  static Retention ofFormat4(Layer layer) {
    return new Retention(Optional.of(layer), "", true);
  }

  boolean keeps() {
    return keptIn.isPresent();
  }

  boolean holds() {
    return keptIn.equals(Optional.of(Layer.HELD));
  }
}
