package io.kittenfs.master.registry;

import static com.google.common.base.Verify.verify;

import io.kittenfs.log.Command;
import io.kittenfs.log.StateMachine;
import io.kittenfs.log.Transaction;

/** Applies {@link RegistryCommand}s. */
public final class RegistryStateMachine implements StateMachine {
  private final RegistryRows rows = new RegistryRows();

  @Override
  public <R> R apply(Command<R> command, Transaction txn) {
    if (command instanceof RegistryCommand<R> change) {
      RegistrySnapshot before = rows.read(txn.residentRows());
      RegistryCommand.Applied<R> applied = change.applyTo(before);
      // A standby takes the registry of the acting master, whatever it had before.
      verify(
          change instanceof Replace || applied.state().view().version() >= before.view().version(),
          "the version of the view must not fall");
      rows.write(txn, before, applied.state());
      return applied.answer();
    }
    if (command instanceof RecordFigures saved) {
      rows.write(txn, saved.figures());
      return null;
    }
    throw new IllegalArgumentException("not a command of the registry: " + command.getClass());
  }
}
