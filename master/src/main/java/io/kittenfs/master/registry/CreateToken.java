package io.kittenfs.master.registry;

import io.kittenfs.access.AccessToken;

/** Adds a token. Refused with CONFLICT when there are too many. */
public record CreateToken(AccessToken token) implements RegistryCommand<Void> {

  @Override
  public Applied<Void> applyTo(RegistrySnapshot now) {
    return now.with(now.tokens().with(token)).answer(null);
  }
}
