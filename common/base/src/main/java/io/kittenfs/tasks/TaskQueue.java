package io.kittenfs.tasks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks and jobs one at a time, in the order in which they are due, so they can share state
 * without a lock. Holds a thread only while it has work. Failures are logged. Thread-safe.
 */
public final class TaskQueue implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(TaskQueue.class);

  private final Scheduler scheduler;
  private final String name;
  private final Executor sequentialExecutor;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  // Changed under this object's monitor, which also guards the jobs.
  private final List<Job> jobs = new ArrayList<>();
  private volatile boolean isStopped;

  /**
   * @param name shown in the log and in thread dumps
   */
  public TaskQueue(Scheduler scheduler, String name) {
    this.scheduler = scheduler;
    this.name = name;
    this.sequentialExecutor = new ThreadShare(scheduler.threads(name), 1);
  }

  /** Runs a task after those that wait. Does nothing once this is stopped. */
  public synchronized void execute(Runnable task) {
    if (!isStopped) {
      sequentialExecutor.execute(() -> TaskFailures.runAndLogFailure(task::run));
    }
  }

  /**
   * Queues a task like {@link #execute}, and returns a future for its result. The future fails if
   * this queue is stopped.
   */
  public synchronized <T> CompletableFuture<T> submit(Supplier<T> task) {
    return isStopped
        ? CompletableFuture.failedFuture(new RejectedExecutionException(name + " is stopped"))
        : CompletableFuture.supplyAsync(task, sequentialExecutor);
  }

  /**
   * Creates a job without starting it.
   *
   * @param retryDelay the pause after a step that failed
   */
  public synchronized Job newJob(Duration retryDelay, Job.Step step) {
    Job job = new Job(this, scheduler, retryDelay, step);
    jobs.add(job);
    return job;
  }

  /** Starts a job that runs after each of these pauses. */
  public void runEvery(Duration pause, Runnable task) {
    Job.Step step =
        () -> {
          task.run();
          return pause;
        };
    newJob(pause, step).start(pause);
  }

  /** Whether this queue has been stopped. Long tasks should check this and return early. */
  public boolean isStopped() {
    return isStopped;
  }

  /** Ends the jobs and accepts no more tasks; those that wait still run. Idempotent. */
  public synchronized void stop() {
    execute(() -> ended.complete(null));
    isStopped = true;
    jobs.forEach(Job::cancelScheduledRun);
  }

  /** Stops, and waits for the last task. Must not be called by a task. Idempotent. */
  @Override
  public void close() {
    stop();
    scheduler.join(ended);
  }

  /** Stops, and waits for the last task until a timeout. */
  public void close(Duration timeout) {
    stop();
    if (!scheduler.awaitUninterruptibly(ended, timeout)) {
      LOGGER.warn("Task {} did not end within {} s; closing anyway", name, timeout.toSeconds());
    }
  }
}
