package io.kittenfs.tasks;

import io.kittenfs.error.KittenException;
import java.io.IOException;
import java.time.Duration;

/** A step that a {@link TaskQueue} repeats until it is stopped. Thread-safe. */
public final class Job implements AutoCloseable {
  /** The pause of a job that has nothing to do until it is woken. */
  public static final Duration UNTIL_WOKEN = Duration.ofDays(1);

  private final TaskQueue queue;
  private final Scheduler scheduler;
  private final Duration retryDelay;
  private final Step step;

  // Guarded by the queue's monitor.
  private boolean isStarted;
  private Scheduler.Timer timer = () -> {};

  /** The delay with which the next run was planned; null while none is planned. */
  private Duration plannedDelay;

  /** One run of a job. */
  @FunctionalInterface
  public interface Step {
    /** Returns the pause before the next run. */
    Duration run() throws IOException;
  }

  Job(TaskQueue queue, Scheduler scheduler, Duration retryDelay, Step step) {
    this.queue = queue;
    this.scheduler = scheduler;
    this.retryDelay = retryDelay;
    this.step = step;
  }

  /** Runs the job for the first time. Until then it cannot be woken. */
  public void start() {
    start(Duration.ZERO);
  }

  /** Runs the job for the first time after a delay. */
  public void start(Duration delay) {
    synchronized (queue) {
      isStarted = true;
      wakeWithin(delay);
    }
  }

  /** Ends the pause. If the step is running, it runs again. Does not block. */
  public void wake() {
    wakeWithin(Duration.ZERO);
  }

  /** Ends the pause after this time at the latest. Calls in quick succession share one run. */
  public void wakeWithin(Duration delay) {
    synchronized (queue) {
      if (!isStarted
          || queue.isStopped()
          || (plannedDelay != null && plannedDelay.compareTo(delay) <= 0)) {
        return;
      }
      timer.cancel();
      plannedDelay = delay;
      if (delay.isZero()) {
        queue.execute(this::run);
      } else {
        timer = scheduler.after(delay, () -> queue.execute(this::run));
      }
    }
  }

  /** Whether the job's queue has been stopped. A long step should check this and return early. */
  public boolean isClosed() {
    return queue.isStopped();
  }

  /** Closes the queue of this job. */
  @Override
  public void close() {
    queue.close();
  }

  void cancelScheduledRun() {
    synchronized (queue) {
      timer.cancel();
      plannedDelay = null;
    }
  }

  private void run() {
    cancelScheduledRun();
    if (!queue.isStopped()) {
      TaskFailures.runAndLogFailure(this::runStep);
    }
  }

  private void runStep() throws IOException {
    Duration pause = retryDelay;
    try {
      pause = step.run();
    } catch (KittenException | IOException e) {
      // Closing makes running steps fail.
      if (!queue.isStopped()) {
        throw e;
      }
    } finally {
      wakeWithin(pause);
    }
  }
}
