package io.kittenfs.master.registry.settings;

import io.kittenfs.access.Credential;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;

/** Adds a token. Refused with CONFLICT when there are too many. */
public record CreateToken(Credential token) implements RegistryCommand<Void> {

  @Override
  public Applied<Void> applyTo(RegistrySnapshot snapshot) {
    return snapshot.with(snapshot.tokens().with(token)).answer(null);
  }
}
