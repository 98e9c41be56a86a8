package io.kittenfs.store.command;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.cluster.SlotDigest;
import io.kittenfs.store.record.GenerationState;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.value.BlobValue;
import java.util.List;
import java.util.stream.Stream;

/**
 * The steps of a move at its destination. Each happens at most once; repeating it changes nothing
 * and returns the same result.
 */
public final class MoveInCommand {
  private MoveInCommand() {}

  /**
   * Starts to receive a slot into a new generation (a separate set of the slot's records) that
   * readers do not see yet. Drops the records of an older import of the slot, and those that this
   * store released in an older epoch: they are outdated, because the source has owned the slot
   * since then.
   *
   * @param slot the number of the slot
   * @param epoch the epoch in which this group will own the slot
   * @param move the number of the move at the source
   * @param peer the id of the source group
   */
  public record Begin(int slot, long epoch, long move, int peer) implements StoreCommand<Void> {
    @Override
    public boolean takesSlot() {
      return true;
    }

    @Override
    public Void apply(StoreTransaction transaction) {
      SlotState state = transaction.view().slot(slot);
      if (state.hasRoleInMove(SlotRole.IMPORTING, move) && state.epoch() == epoch) {
        return null;
      }
      boolean isReleased = state.role() == SlotRole.RELEASED && state.epoch() == epoch;
      if (state.role().isOwner() || isReleased || !state.isBefore(epoch, move)) {
        throw state.conflict(slot, "be imported with ownership number " + epoch);
      }
      if (state.role() != SlotRole.NONE) {
        transaction.dropGeneration(slot, state.generation());
      }
      transaction.putSlot(
          slot,
          transaction
              .withNewGeneration(slot, state, GenerationState.Status.IMPORTING)
              .withRole(SlotRole.IMPORTING)
              .withEpoch(epoch)
              .withMove(move, peer));
      return null;
    }
  }

  /**
   * Begins and completes the import of an empty slot.
   *
   * @param slot the number of the slot
   * @param epoch the epoch in which this group will own the slot
   * @param move the number of the move at the source
   * @param peer the id of the source group
   */
  public record BeginEmpty(int slot, long epoch, long move, int peer)
      implements StoreCommand<Void> {
    @Override
    public boolean takesSlot() {
      return true;
    }

    @Override
    public Void apply(StoreTransaction transaction) {
      new Begin(slot, epoch, move, peer).apply(transaction);
      transaction.markVisible(slot, transaction.view().slot(slot).generation());
      return null;
    }
  }

  /**
   * Writes records, which keep their versions, and removes keys.
   *
   * @param slot the number of the slot
   * @param epoch the epoch in which this group will own the slot
   * @param move the number of the move at the source
   * @param records the records and removals, in the order of the stream
   */
  public record Write(int slot, long epoch, long move, List<IncomingRecord> records)
      implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      int generation = transaction.view().requireImporting(slot, epoch, move).generation();
      if (transaction.view().generation(slot, generation).status()
          != GenerationState.Status.IMPORTING) {
        throw new Refusal(
            ErrorCode.CONFLICT, "This import is complete and accepts no more records.");
      }
      for (IncomingRecord incoming : records) {
        take(transaction, generation, incoming);
      }
      return null;
    }

    private void take(StoreTransaction transaction, int generation, IncomingRecord incoming) {
      KeyHash hash = incoming.hash();
      if (incoming.layer() == Layer.VALUES) {
        Layer.WITH_FORMER_VALUES.forEach(
            layer -> transaction.remove(layer, slot, generation, hash));
        transaction.remove(Layer.EVENTS, slot, generation, hash);
      }
      if (incoming.record().isPresent()) {
        transaction.put(incoming.layer(), slot, generation, hash, incoming.record().get());
      } else {
        transaction.remove(Layer.VALUES, slot, generation, hash);
      }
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
   * Completes an import, and returns the digest of its records. They cannot change after this, even
   * if more data arrives from a stream that the source abandoned long ago. They become visible when
   * the slot is owned.
   *
   * @param slot the number of the slot
   * @param epoch the epoch in which this group will own the slot
   * @param move the number of the move at the source
   */
  public record Seal(int slot, long epoch, long move) implements StoreCommand<SlotDigest> {
    @Override
    public SlotDigest apply(StoreTransaction transaction) {
      int generation = transaction.view().requireImporting(slot, epoch, move).generation();
      transaction.markVisible(slot, generation);
      return transaction.view().digest(slot, generation);
    }
  }

  /**
   * Takes ownership of the slot and makes the imported records visible. Returns whether this store
   * has taken the slot. If the store does not know the import, it returns false and refuses that
   * import from now on, so the source may safely take the slot back. An import that is not sealed
   * is dropped and treated as unknown, because the copies on which the source sealed it must have
   * been lost.
   *
   * @param slot the number of the slot
   * @param epoch the epoch in which this group will own the slot
   * @param move the number of the move at the source
   * @param lastVersion the last version of the source at its release
   * @param horizon the slot's {@link SlotState#horizon}, the version after which the feed can
   *     report all its changes; 0 for none
   */
  public record Own(int slot, long epoch, long move, long lastVersion, long horizon)
      implements StoreCommand<Boolean> {
    @Override
    public Boolean apply(StoreTransaction transaction) {
      SlotState state = transaction.view().slot(slot);
      if (state.hasRoleInMove(SlotRole.IMPORTING, move) && state.epoch() == epoch) {
        if (transaction.view().generation(slot, state.generation()).status()
            != GenerationState.Status.VISIBLE) {
          new Abandon(slot, epoch, move).apply(transaction);
          return false;
        }
        transaction.raiseVersion(lastVersion);
        transaction.putSlot(slot, state.withRole(SlotRole.OWNED).withHorizon(horizon));
        transaction.reportSlotArrival(slot);
        return true;
      }
      if (state.epoch() > epoch || (state.role().isOwner() && state.epoch() == epoch)) {
        return true;
      }
      fence(transaction, slot, epoch, move);
      return false;
    }
  }

  /**
   * Abandons an import; it can never begin after this.
   *
   * @param slot the number of the slot
   * @param epoch the epoch in which this group would have owned the slot
   * @param move the number of the move at the source
   */
  public record Abandon(int slot, long epoch, long move) implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      SlotState state = transaction.view().slot(slot);
      if (state.role().isOwner() && state.epoch() >= epoch) {
        throw state.conflict(slot, "abandon this move");
      }
      if (state.hasRoleInMove(SlotRole.IMPORTING, move) && state.epoch() == epoch) {
        transaction.dropGeneration(slot, state.generation());
        transaction.putSlot(slot, state.withRole(SlotRole.NONE).withMove(move, SlotState.NO_GROUP));
      } else {
        fence(transaction, slot, epoch, move);
      }
      return null;
    }
  }

  /** Records that a move was abandoned, so that its late steps are refused. */
  private static void fence(StoreTransaction transaction, int slot, long epoch, long move) {
    SlotState state = transaction.view().slot(slot);
    boolean waiting = state.role() == SlotRole.NONE || state.role() == SlotRole.IMPORTING;
    if (waiting && state.isBefore(epoch, move)) {
      if (state.role() == SlotRole.IMPORTING) {
        transaction.dropGeneration(slot, state.generation());
      }
      transaction.putSlot(
          slot, state.withRole(SlotRole.NONE).withEpoch(epoch).withMove(move, SlotState.NO_GROUP));
    }
  }
}
