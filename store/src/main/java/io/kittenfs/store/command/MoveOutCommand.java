package io.kittenfs.store.command;

import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.record.SlotState;

/**
 * The steps of a move at its source. Each happens at most once; repeating it changes nothing and
 * returns the same result.
 */
public final class MoveOutCommand {
  private MoveOutCommand() {}

  /**
   * Starts the move of a slot. From now on the store logs which keys of the slot change, so that
   * those changes can be sent to the destination.
   *
   * @param slot the number of the slot
   * @param peer the id of the destination group
   * @param nowMillis the leader's clock, in milliseconds since 1970
   */
  public record Begin(int slot, int peer, long nowMillis) implements StoreCommand<SlotArrival> {
    @Override
    public SlotArrival apply(StoreTransaction transaction) {
      SlotState state = transaction.view().requireOwned(slot);
      if (state.role() != SlotRole.OWNED) {
        throw state.conflict(slot, "start to move");
      }
      long move = transaction.nextVersion(nowMillis);
      transaction.putSlot(slot, state.withRole(SlotRole.MOVING).withMove(move, peer));
      return new SlotArrival(slot, state.epoch() + 1, move);
    }
  }

  /**
   * Begins the move of an empty slot and freezes the slot at once, because there is nothing to
   * copy. From now on, writes to the slot are refused.
   *
   * @param slot the number of the slot
   * @param peer the id of the destination group
   * @param nowMillis the leader's clock, in milliseconds since 1970
   */
  public record FreezeEmpty(int slot, int peer, long nowMillis)
      implements StoreCommand<SlotArrival> {
    @Override
    public SlotArrival apply(StoreTransaction transaction) {
      SlotState state = transaction.view().slot(slot);
      if (state.role() != SlotRole.OWNED
          || transaction.view().counters(slot).keys() > 0
          || transaction.view().recordsInOtherLayers(slot) > 0) {
        throw state.conflict(slot, "move as an empty part");
      }
      long move = transaction.nextVersion(nowMillis);
      transaction.putSlot(slot, state.withRole(SlotRole.FROZEN).withMove(move, peer));
      return new SlotArrival(slot, state.epoch() + 1, move);
    }
  }

  /**
   * Refuses writes from now on.
   *
   * @param slot the number of the slot
   * @param move the number that {@link Begin} or {@link FreezeEmpty} returned
   */
  public record Freeze(int slot, long move) implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      SlotState state = transaction.view().slot(slot);
      if (state.hasRoleInMove(SlotRole.MOVING, move)) {
        transaction.putSlot(slot, state.withRole(SlotRole.FROZEN));
      } else if (!state.hasRoleInMove(SlotRole.FROZEN, move)) {
        throw state.conflict(slot, "be frozen");
      }
      return null;
    }
  }

  /**
   * Abandons the move, as if it had never begun.
   *
   * @param slot the number of the slot
   * @param move the number that {@link Begin} or {@link FreezeEmpty} returned
   */
  public record Abandon(int slot, long move) implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      SlotState state = transaction.view().slot(slot);
      if (state.hasRoleInMove(SlotRole.MOVING, move)
          || state.hasRoleInMove(SlotRole.FROZEN, move)) {
        transaction.putSlot(slot, state.withRole(SlotRole.OWNED));
      } else if (!state.hasRoleInMove(SlotRole.OWNED, move)) {
        throw state.conflict(slot, "abandon this move");
      }
      return null;
    }
  }

  /**
   * Gives up the ownership of the slot, and returns the store's last version. The next owner must
   * assign only higher versions.
   *
   * @param slot the number of the slot
   * @param move the number that {@link Begin} or {@link FreezeEmpty} returned
   */
  public record Release(int slot, long move) implements StoreCommand<Long> {
    @Override
    public Long apply(StoreTransaction transaction) {
      SlotState state = transaction.view().slot(slot);
      if (state.hasRoleInMove(SlotRole.FROZEN, move)) {
        transaction.putSlot(slot, state.withRole(SlotRole.RELEASED).withEpoch(state.epoch() + 1));
      } else if (!state.hasRoleInMove(SlotRole.RELEASED, move)) {
        throw state.conflict(slot, "be released");
      }
      return transaction.view().lastVersion().version();
    }
  }

  /**
   * Drops the records of the slot after its successor has taken ownership.
   *
   * @param slot the number of the slot
   * @param move the number that {@link Begin} or {@link FreezeEmpty} returned
   */
  public record Confirm(int slot, long move) implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      SlotState state = transaction.view().slot(slot);
      if (state.hasRoleInMove(SlotRole.RELEASED, move)) {
        transaction.dropGeneration(slot, state.generation());
        transaction.putSlot(slot, state.withRole(SlotRole.NONE));
      } else if (state.role() != SlotRole.NONE && state.role() != SlotRole.IMPORTING) {
        throw state.conflict(slot, "be dropped");
      }
      return null;
    }
  }

  /**
   * Takes a released slot back, once it is certain that the destination has not taken it and never
   * will.
   *
   * @param slot the number of the slot
   * @param move the number that {@link Begin} or {@link FreezeEmpty} returned
   */
  public record Reclaim(int slot, long move) implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      SlotState state = transaction.view().slot(slot);
      if (state.hasRoleInMove(SlotRole.RELEASED, move)) {
        transaction.putSlot(slot, state.withRole(SlotRole.OWNED).withEpoch(state.epoch() + 1));
      } else if (!state.hasRoleInMove(SlotRole.OWNED, move)) {
        throw state.conflict(slot, "be taken back");
      }
      return null;
    }
  }
}
