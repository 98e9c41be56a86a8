package io.kittenfs.store.keys;

import io.kittenfs.error.SlotFrozenException;
import io.kittenfs.model.cluster.ThreadBudget;
import io.kittenfs.store.transfer.Slots;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Makes writes wait while their slot is frozen, in the last step of a move. That step takes
 * milliseconds unless the move is abandoned. Only a few writes may wait at a time, so that threads
 * remain for the move itself. Safe for use by many threads.
 */
final class FrozenSlots {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Semaphore waiterPermits = new Semaphore(ThreadBudget.THREADS_FOR_FROZEN_SLOTS);

  /**
   * Runs a write as soon as its slot accepts it.
   *
   * @throws SlotFrozenException when the slot does not accept it within five seconds, or too many
   *     others wait
   */
  <R> R write(Slots slots, Supplier<R> write) {
    try {
      return write.get();
    } catch (SlotFrozenException e) {
      if (!waiterPermits.tryAcquire()) {
        throw e;
      }
      try {
        return slots.retryWhenUnfrozen(e, write, TIMEOUT);
      } finally {
        waiterPermits.release();
      }
    }
  }
}
