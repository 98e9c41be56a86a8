package io.kittenfs.worker.moves;

import com.google.common.collect.Multimaps;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.bucket.WriteRules;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.model.cluster.SlotDigest;
import io.kittenfs.store.database.SlotStatus;
import io.kittenfs.store.transfer.Slots;
import io.kittenfs.store.transfer.StoreExport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/**
 * Moves slots to another group, led by their source: one slot with its keys, or many empty ones,
 * which need no copying and take each step together. A failure before the release ends the move and
 * leaves the slots where they were. From the release on the move only goes forward, until the
 * destination owns the slots or has refused them for good. Used once, by one thread.
 *
 * <p>The source gives a slot up <em>before</em> the destination takes it: the other way round, a
 * router with an old map could read from the source what the destination has overwritten since.
 */
final class SlotMove {
  /** The longest time in which writes wait; a move that needs longer is given up. */
  private static final Duration MAX_FREEZE = Duration.ofSeconds(5);

  /** With fewer changes outstanding than this the slot is frozen and the last ones are sent. */
  private static final int MAX_CHANGES_TO_FREEZE = 64;

  /**
   * The outstanding changes must also have at most this many bytes, which a slow network must carry
   * while the slot is frozen.
   */
  private static final long MAX_BYTES_TO_FREEZE = 1 << 20;

  private static final int MAX_CHANGES_PER_CATCH_UP_ROUND = 10_000;
  private static final int MAX_CATCH_UP_ROUNDS = 32;

  private final Slots slots;
  private final Destination destination;
  private final int sourceGroupId;
  private final int destinationGroupId;
  private final MoveMeter meter;
  private final MoveObserver observer;

  /** Null until a slot with keys is announced to the destination. */
  private MoveMeter.CopyProgress copy;

  /** The changes of the slot that were sent last. */
  private StoreExport.ChangesSummary lastSentChanges;

  /**
   * @param slots the slots of the source
   * @param sourceGroupId id of the group that owns the slots
   * @param destinationGroupId id of the group that receives them
   * @param meter counts and throttles what is sent; may end the move by throwing
   */
  SlotMove(
      Slots slots,
      Destination destination,
      int sourceGroupId,
      int destinationGroupId,
      MoveMeter meter,
      MoveObserver observer) {
    this.slots = slots;
    this.destination = destination;
    this.sourceGroupId = sourceGroupId;
    this.destinationGroupId = destinationGroupId;
    this.meter = meter;
    this.observer = observer;
  }

  /**
   * Moves a slot with its keys.
   *
   * @return the slot if the destination has refused it, so that the source still owns it
   * @throws KittenException when the move fails; unless the slot is RELEASED, the source still owns
   *     it
   */
  List<Integer> run(int slot) {
    SlotArrival arrival = slots.outgoing().beginMove(slot, destinationGroupId);
    return run(List.of(arrival), () -> copy(arrival));
  }

  /**
   * Moves all of these slots that are owned here and empty, together. Like {@link #run(int)}, it
   * returns the slots that the destination has refused.
   */
  List<Integer> moveEmptySlots(Collection<Integer> candidateSlots) {
    List<SlotArrival> frozen = slots.outgoing().freezeEmpty(candidateSlots, destinationGroupId);
    return run(frozen, () -> offerEmptySlots(frozen));
  }

  /**
   * @param bringToDestination brings the slots to the destination; returns those that it is ready
   *     to own
   */
  private List<Integer> run(
      List<SlotArrival> movingSlots, Supplier<List<SlotArrival>> bringToDestination) {
    try {
      notifyStepReached(observer, MoveStep.BEGUN, movingSlots);
      List<SlotArrival> owned =
          transferOwnership(slots, destination, bringToDestination.get(), observer);
      owned.forEach(arrival -> meter.arrived(arrival.slot()));
      return without(movingSlots, owned).stream().map(SlotArrival::slot).toList();
    } catch (RuntimeException | Error e) {
      giveUp(movingSlots, e);
      throw e;
    }
  }

  private List<SlotArrival> offerEmptySlots(List<SlotArrival> frozen) {
    frozen.forEach(arrival -> meter.begin(arrival.slot(), sourceGroupId, destinationGroupId, 0, 0));
    notifyStepReached(observer, MoveStep.FROZEN, frozen);
    meter.requireMovesAllowed(sourceGroupId);
    List<SlotArrival> taken = destination.importEmpty(frozen, sourceGroupId);
    var _ = slots.outgoing().abandon(without(frozen, taken));
    notifyStepReached(observer, MoveStep.IMPORTING, taken);
    notifyStepReached(observer, MoveStep.EQUAL, taken);
    return taken;
  }

  private List<SlotArrival> copy(SlotArrival arrival) {
    int slot = arrival.slot();
    SlotStatus status = slots.status(slot);
    copy = meter.begin(slot, sourceGroupId, destinationGroupId, status.keys(), status.bytes());
    destination.begin(arrival, sourceGroupId);
    observer.reached(MoveStep.IMPORTING, slot);
    sendAll(arrival);
    observer.reached(MoveStep.COPIED, slot);
    catchUp(arrival);
    observer.reached(MoveStep.CAUGHT_UP, slot);
    freezeAndSendRest(arrival);
    observer.reached(MoveStep.EQUAL, slot);
    return List.of(arrival);
  }

  private void sendAll(SlotArrival arrival) {
    try (StoreExport export = slots.outgoing().export(arrival)) {
      destination.receive(arrival, out -> export.writeTo(copy.throttled(out)));
      lastSentChanges = new StoreExport.ChangesSummary(export.commandIndex(), 0, 0, true);
    }
  }

  private void catchUp(SlotArrival arrival) {
    for (int round = 0; round < MAX_CATCH_UP_ROUNDS; round++) {
      try (StoreExport export = slots.outgoing().export(arrival)) {
        if (!export.hasChangesAfter(lastSentChanges.upTo())) {
          return;
        }
        destination.receive(arrival, unsentChanges(export));
      }
      if (!lastSentChanges.more()
          && lastSentChanges.records() <= MAX_CHANGES_TO_FREEZE
          && lastSentChanges.bytes() <= MAX_BYTES_TO_FREEZE) {
        return;
      }
    }
  }

  private void freezeAndSendRest(SlotArrival arrival) {
    int slot = arrival.slot();
    slots.outgoing().freeze(arrival);
    observer.reached(MoveStep.FROZEN, slot);
    try (StoreExport export = slots.outgoing().export(arrival)) {
      SlotDigest theirs = destination.receiveLast(arrival, unsentChanges(export), MAX_FREEZE);
      if (lastSentChanges.more()) {
        throw new KittenException(
            ErrorCode.UNAVAILABLE,
            "Part " + slot + " changes faster than it can be sent; it stays here for now.");
      }
      if (!theirs.matches(slots.digest(slot))) {
        throw new KittenException(
            ErrorCode.INTERNAL,
            "The destination's copy of part "
                + slot
                + " differs from the original; the part stays here for now.");
      }
    }
  }

  /** The changes since those that were sent last. */
  private Destination.RecordsWriter unsentChanges(StoreExport export) {
    long after = lastSentChanges.upTo();
    return out ->
        lastSentChanges =
            export.writeChangesTo(copy.counted(out), after, MAX_CHANGES_PER_CATCH_UP_ROUND);
  }

  /** Gives up the move. Has no effect on slots that are released already. */
  private void giveUp(List<SlotArrival> movingSlots, Throwable why) {
    try {
      List<SlotArrival> abandoned = slots.outgoing().abandon(movingSlots);
      if (copy != null) {
        abandoned.forEach(destination::abandon);
      }
    } catch (KittenException e) {
      // What the failed move leaves behind is removed later: here by the store, and at the
      // destination by the next import of the slot.
      why.addSuppressed(e);
    }
  }

  /**
   * Releases slots and hands them over. Does little but call the destination, because the slots are
   * unavailable meanwhile. May be repeated.
   *
   * @param frozen the slots, which may be released already
   * @return the slots that the destination owns; the source owns the others again
   * @throws KittenException when the destination does not answer: try again
   */
  static List<SlotArrival> transferOwnership(
      Slots slots, Destination destination, List<SlotArrival> frozen, MoveObserver observer) {
    long lastVersion = slots.outgoing().release(frozen);
    notifyStepReached(observer, MoveStep.RELEASED, frozen);
    // The rules are read after the release. Until then these slots followed this store's rules, so
    // the master may have confirmed any of them as in force, and the destination must not use
    // older ones.
    WriteRules rules = slots.rules().rules();
    if (rules.version() > 0) {
      destination.applyRules(rules);
    }
    destination.merge(slots.gaps().ofLeavingSlot());
    List<SlotArrival> owned = new ArrayList<>();
    Multimaps.index(frozen, arrival -> slots.horizon(arrival.slot()))
        .asMap()
        .forEach((horizon, some) ->
            owned.addAll(destination.takeOwnership(List.copyOf(some), lastVersion, horizon)));
    notifyStepReached(observer, MoveStep.OWNED, owned);
    slots.outgoing().confirm(owned);
    notifyStepReached(observer, MoveStep.CONFIRMED, owned);
    // The destination lost what it had received of the other slots, and never owns them from now
    // on.
    slots.outgoing().reclaim(without(frozen, owned));
    return owned;
  }

  private static void notifyStepReached(
      MoveObserver observer, MoveStep step, List<SlotArrival> arrivals) {
    arrivals.forEach(arrival -> observer.reached(step, arrival.slot()));
  }

  private static List<SlotArrival> without(List<SlotArrival> all, List<SlotArrival> excluded) {
    return all.stream().filter(arrival -> !excluded.contains(arrival)).toList();
  }
}
