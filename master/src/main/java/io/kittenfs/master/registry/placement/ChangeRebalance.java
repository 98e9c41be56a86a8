package io.kittenfs.master.registry.placement;

import io.kittenfs.master.registry.Rebalance;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;

/**
 * Replaces the stored rebalance unless it has changed meanwhile. Returns whether it was replaced.
 */
public record ChangeRebalance(Rebalance expected, Rebalance next)
    implements RegistryCommand<Boolean> {

  @Override
  public Applied<Boolean> applyTo(RegistrySnapshot snapshot) {
    return snapshot.rebalance().equals(expected)
        ? snapshot.with(next).answer(true)
        : snapshot.answer(false);
  }
}
