package io.kittenfs.store.command;

import io.kittenfs.model.Key;
import java.util.Optional;

/** Learns of changes as commands are applied, which is before they are written. Must not block. */
public interface ChangeListener {
  /** Ignores all. */
  ChangeListener NONE = (index, version, slot, key) -> {};

  /**
   * A change that may still be discarded.
   *
   * @param index of its command
   * @param version the last one of the store after it
   * @param key empty if the slot has arrived, so that any of its keys may have changed
   */
  void changed(long index, long version, int slot, Optional<Key> key);

  /** A command was written. */
  default void committed() {}
}
