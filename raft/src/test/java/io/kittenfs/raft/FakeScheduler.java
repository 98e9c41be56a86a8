package io.kittenfs.raft;

import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.SystemScheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Passes the timers and tasks of a log to a test, which decides when they run.
 *
 * @param timers receives each action with its delay in nanoseconds
 */
record FakeScheduler(LongSupplier clock, BiConsumer<Long, Runnable> timers, Executor tasks)
    implements Scheduler {
  @Override
  public long nanoTime() {
    return clock.getAsLong();
  }

  /** Only real threads wait: those of a transfer, and those that close the log. */
  @Override
  public boolean await(CompletableFuture<?> event, Duration atMost) throws InterruptedException {
    return new SystemScheduler().await(event, atMost);
  }

  @Override
  public Timer after(Duration delay, Runnable action) {
    timers.accept(delay.toNanos(), action);
    return () -> {
      throw new AssertionError("a log cancels no timer");
    };
  }

  /** A transfer of the whole copy blocks until the test ends it, so it gets a real thread. */
  @Override
  public Executor threads(String name) {
    return name.startsWith("catch-up") ? new SystemScheduler().threads(name) : tasks;
  }
}
