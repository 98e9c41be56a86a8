package io.kittenfs.master.registry;

/** Replaces the whole registry. */
record Replace(RegistrySnapshot next) implements RegistryCommand<Void> {
  @Override
  public Applied<Void> applyTo(RegistrySnapshot snapshot) {
    return next.answer(null);
  }
}
