package io.kittenfs.store.feed;

import io.kittenfs.log.CommandLog;
import io.kittenfs.log.LogStatus;
import io.kittenfs.store.command.HorizonCommand;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.runtime.StoreOptions;
import java.util.stream.IntStream;

/**
 * Sets the feed horizons of a store's slots, on the leader. The horizon of a slot is the version
 * above which the slot has a record (a change mark) of every deletion, so that the feed can report
 * all later changes. Thread-safe.
 */
public record Horizons(CommandLog log, StoreView view, StoreOptions options, StoreClock clock) {
  /**
   * Gives each owned slot that has no horizon one, so that the slot records its deletions for the
   * feed from now on.
   */
  void setMissingHorizons() {
    submit(false, 0);
  }

  /**
   * Invalidates all feed cursors once after each recovery of the group, which may have lost
   * changes.
   */
  public void invalidateCursorsAfterRecovery() {
    long recoveries = log.status().term() / LogStatus.TERMS_PER_RECOVERY;
    if (recoveries > view.recoveryCount()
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
