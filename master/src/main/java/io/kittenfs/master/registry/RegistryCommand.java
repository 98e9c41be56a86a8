package io.kittenfs.master.registry;

import io.kittenfs.log.Command;

/**
 * A change of the registry.
 *
 * @param <R> the type of its result
 */
public interface RegistryCommand<R> extends Command<R> {
  /**
   * The result of a command.
   *
   * @param state the registry afterwards; the same object when nothing changed
   * @param answer the result of the command
   */
  record Applied<R>(RegistrySnapshot state, R answer) {}

  /**
   * Applies this command to the registry, under the contract of {@link
   * io.kittenfs.log.StateMachine}.
   */
  Applied<R> applyTo(RegistrySnapshot snapshot);

  /** Whether this command is refused while the disk is nearly full. */
  default boolean needsSpace() {
    return true;
  }

  /**
   * Whether only the acting master may apply this command. Any master may apply other commands,
   * because their changes can be learned again from workers.
   */
  default boolean isDecision(RegistrySnapshot snapshot) {
    return true;
  }
}
