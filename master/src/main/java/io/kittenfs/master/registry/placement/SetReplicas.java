package io.kittenfs.master.registry.placement;

import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;

/**
 * Sets the number of copies of each value in a new cluster. Does nothing once the cluster has an
 * id.
 */
public record SetReplicas(int copies) implements RegistryCommand<Void> {

  @Override
  public Applied<Void> applyTo(RegistrySnapshot now) {
    // The version is not raised, so that the view of any worker with a cluster is newer.
    return now.cluster().cluster() == null
        ? now.with(now.cluster().withCopies(copies)).answer(null)
        : now.answer(null);
  }

  @Override
  public boolean isDecision(RegistrySnapshot now) {
    return false;
  }
}
