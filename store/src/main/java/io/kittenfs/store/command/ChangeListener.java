package io.kittenfs.store.command;

import io.kittenfs.model.Key;
import java.util.Optional;

/**
 * Is notified of changes as commands are applied, which is before they are written. Must not block.
 */
public interface ChangeListener {
  /** Ignores all changes. */
  ChangeListener NONE = (index, version, slot, key) -> {};

  /**
   * Called for a change that may still be discarded.
   *
   * @param index the index of its command
   * @param version the store's last version after the change
   * @param key the changed key; empty if the whole slot has just arrived in this store, so that any
   *     of its keys may have changed
   */
  void changed(long index, long version, int slot, Optional<Key> key);

  /** Called after a command was written. */
  default void committed() {}
}
