package io.kittenfs.store.legacy;

import io.kittenfs.model.Key;
import io.kittenfs.store.command.FormatCommand;
import io.kittenfs.store.command.StoreCommand;
import io.kittenfs.store.command.StoreTransaction;
import io.kittenfs.store.record.CountProgress;
import io.kittenfs.store.record.IndexState;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoreView;
import java.util.List;

/** The commands of {@link StoreUpgrade}, which always have their positional encoding. */
public sealed interface UpgradeStep extends StoreCommand<Void> {
  /** Sets up a store without indexes, counters or gaps. */
  record FormatSlots(int slots, boolean owned) implements UpgradeStep {
    @Override
    public boolean formatsStore() {
      return true;
    }

    @Override
    public Void apply(StoreTransaction transaction) {
      var _ = FormatCommand.formatSlots(transaction, slots, owned);
      return null;
    }
  }

  /**
   * Makes all later changes keep the indexes of {@link IndexState} up to date. The indexes of an
   * empty store are complete at once.
   */
  record BeginIndexes() implements UpgradeStep {
    @Override
    public Void apply(StoreTransaction transaction) {
      if (transaction.view().indexState() == IndexState.NONE) {
        transaction.putIndexes(transaction.isEmpty() ? IndexState.COMPLETE : IndexState.BUILDING);
      }
      return null;
    }
  }

  /**
   * Adds keys to the indexes that were already stored when the building of the indexes began.
   *
   * @param former keys that had a kept or held value
   * @param uploads keys that described an upload
   */
  record AddToIndexes(List<Key> former, List<Key> uploads) implements UpgradeStep {
    @Override
    public Void apply(StoreTransaction transaction) {
      if (transaction.view().indexState() == IndexState.BUILDING) {
        former.forEach(transaction.indexes()::indexIfDeleted);
        uploads.forEach(transaction.indexes()::addUpload);
      }
      return null;
    }
  }

  /** Marks the indexes as complete, after all keys from before {@link BeginIndexes} were added. */
  record EndIndexes() implements UpgradeStep {
    @Override
    public Void apply(StoreTransaction transaction) {
      if (transaction.view().indexState() == IndexState.BUILDING) {
        transaction.putIndexes(IndexState.COMPLETE);
      }
      return null;
    }
  }

  /**
   * Starts a one-time recount of the usage, so that it also includes the overhead bytes of the
   * records that were written before format 6.
   */
  record CountOverhead() implements UpgradeStep {
    static boolean isDue(StoreView view) {
      return view.gapState().filter(state -> state.founded() == 0).isPresent()
          && !view.hasCountedOverhead();
    }

    @Override
    public Void apply(StoreTransaction transaction) {
      if (isDue(transaction.view())) {
        transaction.putOverheadCounted();
        if (!transaction.isEmpty()) {
          transaction.putCountProgress(new CountProgress(RowKeys.counters()));
        }
      }
      return null;
    }
  }
}
