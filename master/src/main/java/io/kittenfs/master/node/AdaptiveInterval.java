package io.kittenfs.master.node;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * The pauses between the steps of a master: short while something is in progress and for a while
 * after the last change, longer when idle, to save CPU time. Used by one thread.
 */
final class AdaptiveInterval {
  /**
   * The factor by which the pause is longer while the master is idle. A change of the cluster
   * interrupts the pause.
   */
  private static final int IDLE_PAUSE_FACTOR = 20;

  private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

  /** For how many steps after a change the pauses stay short: ten seconds, with the usual pause. */
  private static final int POLLS_BEFORE_IDLE = 50;

  private final Duration shortPause;
  private Object lastSeenState;
  private boolean busy;
  private int pollsSinceChange;

  /**
   * @param shortPause the short pause
   */
  AdaptiveInterval(Duration shortPause) {
    this.shortPause = shortPause;
  }

  /** The short pause. */
  Duration shortPause() {
    return shortPause;
  }

  /**
   * The pause before the next step. Call this after each step.
   *
   * @param state the current state, a new object after each change
   * @param isBusy whether something is in progress in a state; called once for each state
   */
  @SuppressWarnings("ReferenceEquality")
  <S> Duration nextPause(S state, Predicate<S> isBusy) {
    if (state != lastSeenState) {
      lastSeenState = state;
      busy = isBusy.test(state);
      pollsSinceChange = 0;
    } else if (!busy) {
      pollsSinceChange++;
    }
    return pollsSinceChange < POLLS_BEFORE_IDLE
        ? shortPause
        : Comparators.min(shortPause.multipliedBy(IDLE_PAUSE_FACTOR), MAX_PAUSE);
  }
}
