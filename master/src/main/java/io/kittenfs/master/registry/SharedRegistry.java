package io.kittenfs.master.registry;

import io.kittenfs.error.KittenException;
import io.kittenfs.wire.cluster.SavedRegistry;

/**
 * The registry as all masters share it, in {@link RegistrySnapshot#registryGroup}. Each method
 * throws a {@link KittenException} with UNAVAILABLE if it has changed nothing.
 */
public interface SharedRegistry {
  /** Throws unless this master acts, as far as it knows. Does not wait. */
  void requireActing(RegistrySnapshot now);

  /** Throws if another master may have saved a later decision. */
  void requireLatest(RegistrySnapshot now);

  /**
   * Replaces the saved registry if it has the expected version.
   *
   * @throws KittenException OUTCOME_UNKNOWN if it may have been replaced
   */
  void replace(RegistrySnapshot now, long expected, SavedRegistry next);
}
