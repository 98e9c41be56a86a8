package io.kittenfs.master.registry;

/** Replaces the whole registry. */
record Replace(RegistrySnapshot next) implements RegistryCommand<Void> {
  @Override
  public Applied<Void> applyTo(RegistrySnapshot now) {
    return next.answer(null);
  }
}
