package io.kittenfs.store.command;

import io.kittenfs.model.Key;
import io.kittenfs.store.record.IndexState;
import java.util.List;

/** The steps that give a store the indexes of {@link IndexState}. Each may be repeated. */
public final class IndexCommand {

  private IndexCommand() {}

  /**
   * Makes all later changes keep the indexes up to date. The indexes of an empty store are complete
   * at once.
   */
  public record Begin() implements StoreCommand<Void> {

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
  public record Add(List<Key> former, List<Key> uploads) implements StoreCommand<Void> {

    @Override
    public Void apply(StoreTransaction transaction) {
      if (transaction.view().indexState() == IndexState.BUILDING) {
        former.forEach(transaction.indexes()::indexIfDeleted);
        uploads.forEach(transaction.indexes()::addUpload);
      }
      return null;
    }
  }

  /** Marks the indexes as complete, after all keys from before {@link Begin} were added. */
  public record End() implements StoreCommand<Void> {

    @Override
    public Void apply(StoreTransaction transaction) {
      if (transaction.view().indexState() == IndexState.BUILDING) {
        transaction.putIndexes(IndexState.COMPLETE);
      }
      return null;
    }
  }
}
