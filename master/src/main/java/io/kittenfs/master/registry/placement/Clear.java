package io.kittenfs.master.registry.placement;

import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;

/**
 * Forgets all workers, groups and slots. Keeps the next index, the next group, the number of
 * copies, the tokens and the id of the cluster, so that no index is used twice, and workers that
 * are stopped now can register later.
 */
public record Clear() implements RegistryCommand<Void> {
  @Override
  public Applied<Void> applyTo(RegistrySnapshot snapshot) {
    return snapshot.cleared().answer(null);
  }
}
