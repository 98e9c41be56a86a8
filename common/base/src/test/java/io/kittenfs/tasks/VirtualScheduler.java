package io.kittenfs.tasks;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/** A scheduler whose time passes only when a test says so, and whose tasks run on that thread. */
public final class VirtualScheduler implements Scheduler {
  private record Due(long nanos, long number, Runnable action) {}

  private final PriorityQueue<Due> waiting =
      new PriorityQueue<>(Comparator.comparingLong(Due::nanos).thenComparingLong(Due::number));
  private long now;
  private long count;

  @Override
  public long nanoTime() {
    return now;
  }

  /** Lets time pass until the event, since no other thread could cause it. */
  @Override
  public boolean await(CompletableFuture<?> event, Duration atMost) {
    passUntil(event::isDone, atMost);
    return event.isDone();
  }

  @Override
  public Timer after(Duration delay, Runnable action) {
    Due due = new Due(now + delay.toNanos(), count++, action);
    waiting.add(due);
    return () -> waiting.remove(due);
  }

  @Override
  public Executor threads(String name) {
    return task -> after(Duration.ZERO, task);
  }

  /** The time that has passed. */
  public long millis() {
    return Duration.ofNanos(now).toMillis();
  }

  /** Runs everything that is due within this time, in order. */
  public void pass(Duration time) {
    passUntil(() -> false, time);
  }

  private void passUntil(BooleanSupplier isOver, Duration atMost) {
    long end = now + atMost.toNanos();
    while (!isOver.getAsBoolean()) {
      if (waiting.isEmpty() || waiting.peek().nanos() > end) {
        now = end;
        return;
      }
      Due next = waiting.remove();
      now = next.nanos();
      next.action().run();
    }
  }

  /** Whether no timer and no task waits. */
  public boolean isIdle() {
    return waiting.isEmpty();
  }
}
