package io.kittenfs.tasks;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Lets threads wait for a condition, which they check again after each {@link #raise}. No lock is
 * held meanwhile, so what the condition reads must be thread-safe. Thread-safe.
 */
public final class Signal {
  /** Null while no thread waits. */
  private final AtomicReference<CompletableFuture<Void>> nextRaise = new AtomicReference<>();

  /** Call this after each change that may make a condition hold. Does not block. */
  public void raise() {
    CompletableFuture<Void> awaited = nextRaise.get() == null ? null : nextRaise.getAndSet(null);
    if (awaited != null) {
      awaited.complete(null);
    }
  }

  /**
   * Waits until a condition holds.
   *
   * @return false after a timeout
   */
  public boolean await(Scheduler scheduler, BooleanSupplier condition, Duration atMost)
      throws InterruptedException {
    long end = scheduler.nanoTime() + atMost.toNanos();
    for (CompletableFuture<Void> raised = nextRaise();
        !condition.getAsBoolean();
        raised = nextRaise()) {
      long left = end - scheduler.nanoTime();
      if (left <= 0 || !scheduler.await(raised, Duration.ofNanos(left))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Waits without a time limit until a condition holds. An interrupt does not end the wait; the
   * thread's interrupt flag stays set.
   */
  public void awaitUninterruptibly(Scheduler scheduler, BooleanSupplier condition) {
    if (condition.getAsBoolean()) {
      return;
    }
    for (CompletableFuture<Void> raised = nextRaise();
        !condition.getAsBoolean();
        raised = nextRaise()) {
      scheduler.join(raised);
    }
  }

  /** Completes at the next {@link #raise}, on its thread. */
  public CompletableFuture<Void> nextRaise() {
    return nextRaise.updateAndGet(awaited -> awaited == null ? new CompletableFuture<>() : awaited);
  }
}
