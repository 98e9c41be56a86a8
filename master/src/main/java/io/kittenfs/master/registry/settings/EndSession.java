package io.kittenfs.master.registry.settings;

import io.kittenfs.access.Credential;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;

/** Ends a session before its time, by storing its {@link Credential#tombstoneOfSession}. */
public record EndSession(Credential tombstone) implements RegistryCommand<Void> {
  @Override
  public Applied<Void> applyTo(RegistrySnapshot snapshot) {
    return snapshot.with(snapshot.tokens().withEndedSession(tombstone)).answer(null);
  }

  /** Allowed on a full disk, so that a user can always log out. */
  @Override
  public boolean needsSpace() {
    return false;
  }
}
