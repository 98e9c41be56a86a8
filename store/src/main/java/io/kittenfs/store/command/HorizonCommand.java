package io.kittenfs.store.command;

import io.kittenfs.store.record.SlotState;

/**
 * Sets the {@link SlotState#horizon} of a range of slots to a new version, higher than all earlier
 * ones. The feed can report a slot's changes completely only after that version.
 *
 * @param from the first slot
 * @param to the last one
 * @param isAfterLoss true to raise existing horizons, because changes were lost; false to set one
 *     in owned slots that have none
 * @param recoveries the number of recoveries of the group that this accounts for; 0 if the reason
 *     is no recovery
 * @param nowMillis the leader's clock, in milliseconds since 1970
 */
public record HorizonCommand(int from, int to, boolean isAfterLoss, long recoveries, long nowMillis)
    implements StoreCommand<Void> {
  /** A command for no slot. Its version shows all copies that this time was reached. */
  public static HorizonCommand onlyTakingVersion(long nowMillis) {
    return new HorizonCommand(0, -1, false, 0, nowMillis);
  }

  @Override
  public Void apply(StoreTransaction transaction) {
    if (recoveries > 0) {
      if (recoveries <= transaction.view().recoveryCount()) {
        return null;
      }
      transaction.putRecoveries(recoveries);
    }
    long horizon = transaction.nextVersion(nowMillis);
    for (int slot = from; slot <= to; slot++) {
      SlotState state = transaction.view().slot(slot);
      if (isAfterLoss ? state.horizon() > 0 : state.horizon() == 0 && state.role().isOwner()) {
        transaction.putSlot(slot, state.withHorizon(horizon));
      }
    }
    return null;
  }
}
