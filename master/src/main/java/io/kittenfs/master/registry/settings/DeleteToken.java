package io.kittenfs.master.registry.settings;

import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import java.time.Instant;

/** Deletes a token for good. Refused with NOT_FOUND when there is no such token. */
public record DeleteToken(String id, Instant now) implements RegistryCommand<Void> {

  @Override
  public Applied<Void> applyTo(RegistrySnapshot before) {
    return before.with(before.tokens().withoutAndLoginsRevoked(id, now)).answer(null);
  }

  /** A client that fills the disk must not keep its token because the disk is full. */
  @Override
  public boolean needsSpace() {
    return false;
  }
}
