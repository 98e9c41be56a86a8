package io.kittenfs.master.registry.placement;

import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;

/**
 * Sets the number of copies of each value in a new cluster. Does nothing once the cluster has an
 * id.
 */
public record SetReplicas(int copies) implements RegistryCommand<Void> {

  @Override
  public Applied<Void> applyTo(RegistrySnapshot snapshot) {
    // The version is not raised, so that the view of any worker with a cluster is newer.
    return snapshot.cluster().cluster() == null
        ? snapshot.with(snapshot.cluster().withCopies(copies)).answer(null)
        : snapshot.answer(null);
  }

  @Override
  public boolean isDecision(RegistrySnapshot snapshot) {
    return false;
  }
}
