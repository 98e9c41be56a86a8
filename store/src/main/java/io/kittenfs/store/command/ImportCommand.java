package io.kittenfs.store.command;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.Origin;
import io.kittenfs.store.record.Counters;
import io.kittenfs.store.record.GenerationState;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.record.TransferFormat;
import io.kittenfs.store.value.BlobValue;
import java.util.List;
import java.util.stream.Stream;

/**
 * The steps of an import that replaces all records of a slot. They fill a new, invisible generation
 * (a separate set of the slot's records), and then either make it the visible one or drop it.
 */
public final class ImportCommand {
  private ImportCommand() {}

  /**
   * Starts a new generation (a separate set of the slot's records) that readers do not see yet, and
   * returns its number.
   *
   * @param slot the number of the slot
   */
  public record Begin(int slot) implements StoreCommand<Integer> {
    @Override
    public Integer apply(StoreTransaction transaction) {
      SlotState state = transaction.view().slot(slot);
      transaction.putGeneration(
          slot,
          state.nextGeneration(),
          new GenerationState(GenerationState.Status.IMPORTING, Counters.ZERO));
      transaction.putSlot(slot, state.withNewGeneration());
      return state.nextGeneration();
    }
  }

  /**
   * Writes records to the new generation. Each gets a new version. Values that the source had
   * deleted are left out.
   *
   * @param slot the number of the slot
   * @param generation the result of {@link Begin}
   * @param records must not include removals
   * @param nowMillis the leader's clock, in milliseconds since 1970
   */
  public record Write(int slot, int generation, List<IncomingRecord> records, long nowMillis)
      implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      checkImporting(transaction, slot, generation);
      for (IncomingRecord incoming : records) {
        StoredRecord record = incoming.record().orElseThrow(TransferFormat::damaged);
        if (incoming.layer() != Layer.VALUES) {
          continue;
        }
        transaction.write(
            slot,
            generation,
            incoming.hash(),
            transaction.view().record(slot, generation, incoming.hash()),
            transaction.withDatesOfCommand(
                record.withOrigin(Origin.NONE).withVersion(transaction.nextVersion(nowMillis))));
      }
      return null;
    }

    @Override
    public int weight() {
      return StoreCommand.super.weight() + records.stream().mapToInt(IncomingRecord::weight).sum();
    }

    @Override
    public Stream<BlobValue> blobs() {
      return records.stream().flatMap(incoming -> incoming.blob().stream());
    }
  }

  /**
   * Replaces the visible generation with the new one, and returns its counters.
   *
   * @param slot the number of the slot
   * @param generation the result of {@link Begin}
   * @param replace whether the slot may contain keys now
   */
  public record Commit(int slot, int generation, boolean replace)
      implements StoreCommand<Counters> {
    @Override
    public Counters apply(StoreTransaction transaction) {
      GenerationState imported = checkImporting(transaction, slot, generation);
      if (!replace && transaction.view().counters(slot).keys() > 0) {
        throw notEmpty();
      }
      SlotState state = transaction.view().slot(slot);
      if (state.role() != SlotRole.OWNED) {
        throw state.conflict(slot, "be replaced");
      }
      transaction.dropOwnedGeneration(slot, state.generation());
      transaction.markVisible(slot, generation);
      transaction.putSlot(slot, state.withGeneration(generation));
      return imported.counters();
    }
  }

  /**
   * Drops the new generation, if it is still being filled.
   *
   * @param slot the number of the slot
   * @param generation the result of {@link Begin}
   */
  public record Abort(int slot, int generation) implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      if (transaction.view().generation(slot, generation).status()
          == GenerationState.Status.IMPORTING) {
        transaction.dropGeneration(slot, generation);
      }
      return null;
    }
  }

  /** The refusal, with CONFLICT, to replace existing keys of a slot. */
  public static Refusal notEmpty() {
    return new Refusal(
        ErrorCode.CONFLICT,
        "This store is not empty. Add ?replace=true to replace everything in it, or clear it first.");
  }

  private static GenerationState checkImporting(
      StoreTransaction transaction, int slot, int generation) {
    GenerationState state = transaction.view().generation(slot, generation);
    if (state.status() != GenerationState.Status.IMPORTING) {
      throw new Refusal(ErrorCode.CONFLICT, "This import was abandoned. Start it again.");
    }
    return state;
  }
}
