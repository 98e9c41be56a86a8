package io.kittenfs.store.command;

import static com.google.common.base.Verify.verify;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.log.Command;
import io.kittenfs.log.StateMachine;
import io.kittenfs.log.Transaction;
import io.kittenfs.store.record.Checkpoint;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.store.value.BlobValue;
import java.util.List;
import java.util.function.Consumer;

/** The state machine of a store. Each command implements its own change. */
public final class StoreStateMachine implements StateMachine {
  private final StoreTransaction.Factory transactions;
  private final Consumer<BlobValue> onBlobCommitted;
  private final Consumer<List<BlobId>> onBlobsUnreferenced;
  private final Checkpoints checkpoints;
  private final ChangeListener changes;

  /** Is notified of checkpoints. */
  @FunctionalInterface
  public interface Checkpoints {
    /** Receives the result of a checkpoint; must not block. */
    void reached(CheckpointCommand command, Checkpoint answer);
  }

  /**
   * Whether the store is known to have its format row, which is never removed. Used only by the
   * thread that applies commands.
   */
  private boolean hasFormat;

  /**
   * @param onBlobCommitted receives each large value of a committed command, whether or not a
   *     record names it; must not block
   * @param onBlobsUnreferenced receives the blobs that no row of the store names; must not block
   * @param checkpoints is notified of each checkpoint that is applied
   */
  public StoreStateMachine(
      StoreTransaction.Factory transactions,
      Consumer<BlobValue> onBlobCommitted,
      Consumer<List<BlobId>> onBlobsUnreferenced,
      Checkpoints checkpoints,
      ChangeListener changes) {
    this.transactions = transactions;
    this.changes = changes;
    this.onBlobCommitted = onBlobCommitted;
    this.onBlobsUnreferenced = onBlobsUnreferenced;
    this.checkpoints = checkpoints;
  }

  @Override
  public <R> R apply(Command<R> command, Transaction txn) {
    if (command instanceof StoreCommand<R> change) {
      StoreTransaction transaction = transactions.begin(change, txn, changes);
      if (!change.formatsStore()) {
        requireFormat(transaction);
      }
      if (change.takesSlot() && transaction.view().isDissolved()) {
        throw new Refusal(ErrorCode.CONFLICT, "This disk set was dissolved and accepts no parts.");
      }
      R result = change.apply(transaction);
      transaction.events().write(transaction);
      transaction.locks().check();
      verify(transaction.removals().allows(change), "a removal must have a cause");
      transaction.usage().write();
      transaction.gaps().write();
      transaction.valueRows().write();
      return result;
    }
    throw new IllegalArgumentException("not a store's command: " + command.getClass());
  }

  /**
   * Refuses commands until the store has been formatted. Before that, the store would seem to own
   * slots that belong to other groups.
   */
  private void requireFormat(StoreTransaction transaction) {
    if (!hasFormat) {
      if (transaction.format() == null) {
        throw new Refusal(
            ErrorCode.UNAVAILABLE,
            "This store is still being set up. Nothing was stored; try again in a moment.");
      }
      hasFormat = true;
    }
  }

  @Override
  public void committed(Command<?> command, Object answer) {
    changes.committed();
    if (command instanceof SweepCommand.Blobs sweep) {
      onBlobsUnreferenced.accept(sweep.ids());
    } else if (command instanceof CheckpointCommand reached) {
      checkpoints.reached(reached, (Checkpoint) answer);
    } else if (command instanceof StoreCommand<?> change) {
      change.blobs().forEach(onBlobCommitted);
    }
  }
}
