package io.kittenfs.store.command;

import io.kittenfs.model.KeyHash;
import io.kittenfs.store.record.GenerationState;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.BlobId;
import java.util.List;
import java.util.Optional;

/** The steps that remove unused data in the background. */
public final class SweepCommand {
  private SweepCommand() {}

  /**
   * Removes some records of a dropped generation.
   *
   * @param slot the number of the slot
   * @param generation the number of the generation
   * @param hashes the hashes of some keys; those without a record are skipped
   */
  public record Records(int slot, int generation, List<KeyHash> hashes)
      implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      for (KeyHash hash : hashes) {
        Optional<StoredRecord> record = transaction.view().record(slot, generation, hash);
        record.ifPresent(it -> transaction.remove(slot, generation, hash, it));
      }
      return null;
    }
  }

  /**
   * Deletes a dropped generation that has no records left.
   *
   * @param slot the number of the slot
   * @param generation the number of the generation
   */
  public record Generation(int slot, int generation) implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      GenerationState state = transaction.view().generation(slot, generation);
      if (state.status() == GenerationState.Status.DROPPED && state.counters().keys() == 0) {
        transaction.removeGeneration(slot, generation);
      }
      return null;
    }
  }

  /**
   * Deletes the logged changes of a move that has ended.
   *
   * @param slot the number of the slot
   * @param move the number of the move
   * @param databaseKeys the keys of the logged changes
   */
  public record Changes(int slot, long move, List<byte[]> databaseKeys)
      implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      SlotState state = transaction.view().slot(slot);
      if (!state.hasRoleInMove(SlotRole.MOVING, move)
          && !state.hasRoleInMove(SlotRole.FROZEN, move)) {
        databaseKeys.forEach(transaction::removeRow);
      }
      return null;
    }
  }

  /**
   * Deletes the rows of dropped blobs. After that, each copy of the store removes their files.
   *
   * @param ids their names
   */
  public record Blobs(List<BlobId> ids) implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      ids.forEach(transaction::forgetDeadBlob);
      return null;
    }
  }
}
