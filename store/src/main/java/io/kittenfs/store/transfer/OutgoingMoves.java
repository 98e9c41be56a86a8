package io.kittenfs.store.transfer;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.NotOwnerException;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.store.command.MoveOutCommand;
import io.kittenfs.store.maintenance.LiveMoves;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.runtime.Submitter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * The steps of a move at its source. {@link Slots} describes their order together with those of
 * {@link IncomingMoves} at its destination. Thread-safe.
 */
public final class OutgoingMoves {
  private final Submitter submitter;
  private final LiveMoves moves;
  private final IntFunction<StoreExport> openExport;

  public OutgoingMoves(Submitter submitter, LiveMoves moves, IntFunction<StoreExport> openExport) {
    this.submitter = submitter;
    this.moves = moves;
    this.openExport = openExport;
  }

  /**
   * Begins a move: from now on, changes of the slot are logged for the destination.
   *
   * @param destinationGroupId the id of the destination group
   * @return the move, whose number is higher than those of all earlier moves
   * @throws NotOwnerException when the slot is not here
   * @throws KittenException CONFLICT when the slot already moves
   */
  public SlotArrival beginMove(int slot, int destinationGroupId) {
    moves.begin(slot);
    try {
      SlotArrival arrival =
          submitter.submit(
              new MoveOutCommand.Begin(slot, destinationGroupId, submitter.nowMillis()));
      moves.setMoveNumber(arrival);
      return arrival;
    } finally {
      moves.didNotBegin(slot);
    }
  }

  /** Refuses writes from now on. The next export has every write that was acknowledged before. */
  public void freeze(SlotArrival arrival) {
    submitter.submit(new MoveOutCommand.Freeze(arrival.slot(), arrival.move()));
  }

  /**
   * Begins the moves of empty slots. They refuse writes from now on, and there is nothing to copy.
   *
   * @param destinationGroupId the id of the destination group
   * @return the slots that are owned here, are empty and did not move; nothing changed for the
   *     others
   */
  public List<SlotArrival> freezeEmpty(Collection<Integer> slots, int destinationGroupId) {
    long now = submitter.nowMillis();
    slots.forEach(moves::begin);
    try {
      Collection<SlotArrival> frozen =
          submitter
              .submitAll(
                  slots, slot -> new MoveOutCommand.FreezeEmpty(slot, destinationGroupId, now))
              .values();
      frozen.forEach(moves::setMoveNumber);
      return List.copyOf(frozen);
    } finally {
      slots.forEach(moves::didNotBegin);
    }
  }

  /**
   * Abandons moves before their release. The slots keep their owner and their epochs. If this
   * fails, it is repeated in the background.
   *
   * @return the moves that are abandoned; those of released slots continue
   */
  public List<SlotArrival> abandon(Collection<SlotArrival> arrivals) {
    arrivals.forEach(moves::end);
    Map<SlotArrival, Void> abandoned =
        submitter.submitAll(arrivals, it -> new MoveOutCommand.Abandon(it.slot(), it.move()));
    submitter.wakeJanitor();
    return List.copyOf(abandoned.keySet());
  }

  /**
   * Ends the ownership of frozen slots. Their records stay until {@link #confirm}.
   *
   * @return the store's last version, for {@link IncomingMoves#takeOwnership}; 0 without any slots
   * @throws KittenException CONFLICT unless these moves have frozen or released all the slots;
   *     those that they have frozen are released then
   */
  public long release(Collection<SlotArrival> arrivals) {
    Map<SlotArrival, Long> last =
        submitter.submitAll(arrivals, it -> new MoveOutCommand.Release(it.slot(), it.move()));
    // Make the release durable. Otherwise a loss of power could undo it, and both this store and
    // the destination would own the slot.
    submitter.makeDurable();
    last.keySet().forEach(moves::end);
    if (last.size() < arrivals.size()) {
      throw new KittenException(
          ErrorCode.CONFLICT, "Some parts of this move are not frozen by it.");
    }
    return last.values().stream().mapToLong(Long::longValue).max().orElse(0);
  }

  /**
   * Drops the records of released slots. Slots that these moves have not released stay as they are.
   * Call this only when the successor owns the slots.
   */
  public void confirm(Collection<SlotArrival> arrivals) {
    submitter.submitAll(arrivals, it -> new MoveOutCommand.Confirm(it.slot(), it.move()));
    submitter.wakeJanitor();
  }

  /**
   * Takes released slots back, with epochs two above those at their release. Slots that these moves
   * have not released stay as they are. Call this only when {@link IncomingMoves#takeOwnership} has
   * refused the slots.
   */
  public void reclaim(Collection<SlotArrival> arrivals) {
    submitter.submitAll(arrivals, it -> new MoveOutCommand.Reclaim(it.slot(), it.move()));
    submitter.wakeJanitor();
  }

  /**
   * Opens a consistent view of a slot, to copy it for this move. The caller closes it.
   *
   * @throws KittenException CONFLICT when this move is not in progress here
   */
  public StoreExport export(SlotArrival arrival) {
    submitter.awaitReadable();
    StoreExport export = openExport.apply(arrival.slot());
    SlotState state = export.state();
    if (state.role().isLeaving() && state.move() == arrival.move()) {
      return export;
    }
    export.close();
    throw state.conflict(arrival.slot(), "be copied");
  }
}
