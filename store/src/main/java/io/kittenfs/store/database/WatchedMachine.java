package io.kittenfs.store.database;

import io.kittenfs.log.Command;
import io.kittenfs.log.StateMachine;
import io.kittenfs.log.Transaction;

/**
 * A state machine that records when it cannot read a row it needs. Such a failure stops the log,
 * and the recorded damage explains why.
 */
public record WatchedMachine(StateMachine machine, Damage damage) implements StateMachine {
  @Override
  public <R> R apply(Command<R> command, Transaction txn) {
    return damage.recordReadFailures(() -> machine.apply(command, txn));
  }

  @Override
  public void committed(Command<?> command, Object answer) {
    machine.committed(command, answer);
  }
}
