package io.kittenfs.master.registry.placement;

import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import java.time.Instant;

/**
 * Sets the number of copies of each value, and requests a new plan of the rebalance, which moves
 * the slots to groups with as many members. Does nothing when the number is the same.
 *
 * @param copies an odd number
 * @param now the time of the request
 */
public record ChangeReplicas(int copies, Instant now) implements RegistryCommand<Void> {

  @Override
  public Applied<Void> applyTo(RegistrySnapshot before) {
    return before.cluster().copies() == copies
        ? before.answer(null)
        : before.with(before.cluster().withCopies(copies)).withNewPlanRequested(now).answer(null);
  }
}
