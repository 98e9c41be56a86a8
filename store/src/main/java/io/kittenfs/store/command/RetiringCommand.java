package io.kittenfs.store.command;

import io.kittenfs.store.record.Layer;
import java.util.Optional;

/**
 * Applies another command, and puts the value that this deletes or replaces into the history of its
 * key.
 *
 * @param keptIn where that value goes unless it is a version: {@link Layer#KEPT}, {@link
 *     Layer#HELD}, or {@link Layer#VALUES} for nowhere
 * @param author names the token that the request has; may be empty
 */
public record RetiringCommand<R>(Layer keptIn, String author, StoreCommand<R> change)
    implements StoreCommand<R> {
  @Override
  public R apply(StoreTransaction transaction) {
    return change.apply(
        transaction.withRetention(
            new Retention(
                Optional.of(keptIn).filter(layer -> layer != Layer.VALUES), author, false)));
  }

  @Override
  public Optional<StoreCommand<?>> wrapped() {
    return Optional.of(change);
  }

  /** The command inside the wrappers that add lock times, or that keep, hold or drop a value. */
  static StoreCommand<?> unwrap(StoreCommand<?> command) {
    if (command instanceof TimedCommand<?> timed) {
      return unwrap(timed.change());
    }
    boolean retires =
        command instanceof RetiringCommand<?>
            || command instanceof Format4Commands.KeepingCommand<?>
            || command instanceof Format4Commands.HoldingCommand<?>;
    return retires ? command.wrapped().orElseThrow() : command;
  }
}
