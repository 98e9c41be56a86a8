package io.kittenfs.store.command;

import io.kittenfs.store.record.Layer;
import java.util.Optional;

/**
 * What a command does with a value that it displaces, unless that becomes a version.
 *
 * @param keptIn empty if the value is dropped
 * @param author names the token that the command comes from; may be empty
 * @param isOfFormat4 whether the command acts as the {@link Format4Commands} do
 */
record Retention(Optional<Layer> keptIn, String author, boolean isOfFormat4) {
  /** That of a command by itself. */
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
