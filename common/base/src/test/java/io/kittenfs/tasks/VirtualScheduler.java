package io.kittenfs.tasks;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.Executor;

/** A scheduler whose time passes only when a test says so, and whose tasks run on that thread. */
public final class VirtualScheduler implements Scheduler {
  private record Due(long nanos, long number, Runnable action) {}

  private final PriorityQueue<Due> waiting =
      new PriorityQueue<>(Comparator.comparingLong(Due::nanos).thenComparingLong(Due::number));
  private long now;
  private long count;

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
    long end = now + time.toNanos();
    while (!waiting.isEmpty() && waiting.peek().nanos() <= end) {
      Due next = waiting.remove();
      now = next.nanos();
      next.action().run();
    }
    now = end;
  }

  /** Whether no timer and no task waits. */
  public boolean isIdle() {
    return waiting.isEmpty();
  }
}
