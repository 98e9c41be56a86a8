package io.kittenfs.worker.moves;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.cluster.EpochSteps;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.store.database.SlotStatus;
import io.kittenfs.store.keys.StoreAccess;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.transfer.Slots;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands released slots to their new owners if the move itself could not, or if an earlier process
 * or leader of the group released them. Such slots are unavailable, so this is a job of its own and
 * does not wait for running copies. Not thread-safe.
 */
final class OwnershipTransfer {
  private static final Logger LOGGER = LoggerFactory.getLogger(OwnershipTransfer.class);

  private final SlotMover.GroupDirectory groups;
  private final MoveObserver observer;
  private String lastFailure = "";

  OwnershipTransfer(SlotMover.GroupDirectory groups, MoveObserver observer) {
    this.groups = groups;
    this.observer = observer;
  }

  /** Hands over what it can; returns whether no released slot is left to try again. */
  boolean run() {
    boolean all = true;
    for (Map.Entry<Integer, StoreAccess> led : groups.led().entrySet()) {
      try {
        all &= led.getValue().call(store -> transferOwnership(led.getKey(), store.slots()));
      } catch (KittenException e) {
        // The store is closed.
        LOGGER.debug("No slot is handed over now", e);
      } catch (IOException | RuntimeException | Error e) {
        all = false;
        LOGGER.warn("Handing parts over failed; trying again", e);
      }
    }
    return all;
  }

  private boolean transferOwnership(int group, Slots slots) {
    slots.all().stream()
        .filter(SlotStatus::isGivenAway)
        .forEach(status -> finishMoveWithoutDestination(group, slots, status));
    boolean all = true;
    for (int peer : released(slots).map(SlotStatus::peer).collect(Collectors.toSet())) {
      Optional<Destination> destination = groups.find(peer);
      all &= destination.isPresent() && transferOwnership(slots, destination.get(), peer);
    }
    return all;
  }

  private static Stream<SlotStatus> released(Slots slots) {
    return slots.all().stream().filter(status -> status.role() == SlotRole.RELEASED);
  }

  /**
   * Finishes the move of a slot that was given away, if the destination need not or cannot be
   * asked: either the map shows a new owner already, or the destination group was removed, and this
   * group takes the slot back.
   */
  private void finishMoveWithoutDestination(int group, Slots slots, SlotStatus givenAwaySlot) {
    int slot = givenAwaySlot.slot();
    boolean isReleased = givenAwaySlot.role() == SlotRole.RELEASED;
    boolean isRemoved = groups.isRemoved(givenAwaySlot.peer());
    // The map is read after the check for removal, because the destination may have passed the
    // slot on to a third group before it was removed.
    SlotTable known = groups.known();
    boolean isHere = known.group(slot) == group;
    if (isReleased && !isHere && known.epoch(slot) >= givenAwaySlot.epoch()) {
      slots.outgoing().confirm(List.of(givenAwaySlot.arrival()));
    } else if (isReleased && isRemoved) {
      // The removed destination may have owned the slot for a while. Its changes are lost, so the
      // feed's cursors for the slot are ended. All older data is still here, so the slot is taken
      // back.
      slots.invalidateFeedCursors(slot);
      slots.outgoing().reclaim(List.of(givenAwaySlot.arrival()));
      LOGGER.warn(
          "Part {} stays here: disk set {}, to which it moved, was removed",
          slot,
          givenAwaySlot.peer());
    } else if (isRemoved && isHere && known.epoch(slot) < givenAwaySlot.epoch()) {
      // The owner was removed before it reported the slot. For the master, the slot is still here.
      slots.assign(slot, givenAwaySlot.epoch() + EpochSteps.INCREASE_WITH_REMAINING_DATA);
      LOGGER.warn(
          "Part {} is owned here again, without objects: disk set {}, to which it had"
              + " moved, was removed",
          slot,
          givenAwaySlot.peer());
    }
  }

  /**
   * Hands over all slots that were released for this group. If the group does not answer, it is
   * asked again later, when another worker may lead it.
   */
  private boolean transferOwnership(Slots slots, Destination destination, int destinationGroupId) {
    // Read again: the mover may have handed some over while another group did not answer.
    List<SlotArrival> released =
        released(slots)
            .filter(status -> status.peer() == destinationGroupId)
            .map(SlotStatus::arrival)
            .toList();
    try {
      int owned = SlotMove.transferOwnership(slots, destination, released, observer).size();
      if (owned < released.size()) {
        LOGGER.warn(
            "Disk set {} lost what it had received of {} of {} released parts; they stay here",
            destinationGroupId,
            released.size() - owned,
            released.size());
      }
      lastFailure = "";
      return true;
    } catch (KittenException e) {
      // CONFLICT is not logged: it only means that the move itself has handed over some of these
      // slots meanwhile.
      if (e.code() != ErrorCode.CONFLICT && !lastFailure.equals(e.getMessage())) {
        lastFailure = e.getMessage();
        LOGGER.warn(
            "Released parts are not yet handed over to disk set {}: {}",
            destinationGroupId,
            lastFailure);
      }
      return false;
    }
  }
}
