package io.kittenfs.store.feed;

import io.kittenfs.log.CommandLog;
import io.kittenfs.log.LogStatus;
import io.kittenfs.store.command.HorizonCommand;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.runtime.StoreOptions;
import java.util.stream.IntStream;

/** Sets the horizons of the slots of a store that leads. Thread-safe. */
public record Horizons(CommandLog log, StoreView view, StoreOptions options, StoreClock clock) {
  /** Sets a horizon in each owned slot that has none, so that it keeps marks from now on. */
  void begin() {
    submit(false, 0);
  }

  /**
   * Invalidates all feed cursors once after each recovery of the group, which may have lost
   * changes.
   */
  public void accountForRecovery() {
    long recoveries = log.status().term() / LogStatus.TERMS_PER_RECOVERY;
    if (recoveries > view.recoveries()
        && IntStream.range(0, options.slots()).anyMatch(slot -> view.slot(slot).horizon() > 0)) {
      submit(true, recoveries);
    }
  }

  private void submit(boolean isAfterLoss, long recoveries) {
    log.submitAndWait(
        new HorizonCommand(
            0, options.slots() - 1, isAfterLoss, recoveries, clock.millisForDating()));
  }
}
