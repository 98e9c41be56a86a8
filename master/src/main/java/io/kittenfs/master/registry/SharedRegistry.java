package io.kittenfs.master.registry;

import io.kittenfs.error.KittenException;
import io.kittenfs.wire.cluster.SavedRegistry;

/**
 * The copy of the registry that all masters share, stored in the replicated group {@link
 * RegistrySnapshot#registryGroup}. If a method throws a {@link KittenException} with UNAVAILABLE,
 * it has changed nothing.
 */
public interface SharedRegistry {
  /**
   * Throws unless this master is the acting master, as far as it knows locally. Does not wait for
   * other nodes.
   */
  void requireActingMaster(RegistrySnapshot snapshot);

  /** Throws if another master may have saved a later decision. */
  void requireLatestDecision(RegistrySnapshot snapshot);

  /**
   * Replaces the saved registry if it has the expected version.
   *
   * @throws KittenException OUTCOME_UNKNOWN if it may have been replaced
   */
  void replace(RegistrySnapshot snapshot, long expectedVersion, SavedRegistry next);
}
