package io.kittenfs.tasks;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A scheduler with real time and real threads. It needs no closing: each thread ends after a minute
 * without work.
 */
public final class SystemScheduler implements Scheduler {
  private static final String IDLE_THREAD_NAME = "idle";
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);

  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, daemons("timer"), new ThreadPoolExecutor.DiscardPolicy());
  private final ThreadPoolExecutor pool;

  /** A scheduler that has no thread yet. */
  public SystemScheduler() {
    this(daemons(IDLE_THREAD_NAME));
  }

  SystemScheduler(ThreadFactory threads) {
    this.pool =
        new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), threads);
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(1, TimeUnit.MINUTES);
    timer.allowCoreThreadTimeOut(true);
  }

  /** Drops all timers, also later ones, and lets each thread end with its task. */
  public void releaseThreads() {
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    timer.shutdown();
    pool.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
  }

  private static ThreadFactory daemons(String name) {
    return new ThreadFactoryBuilder().setNameFormat(name).setDaemon(true).build();
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public boolean await(CompletableFuture<?> event, Duration atMost) throws InterruptedException {
    try {
      event.get(atMost.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | CancellationException | TimeoutException e) {
      return event.isDone();
    }
  }

  @Override
  public Timer after(Duration delay, Runnable action) {
    Future<?> due =
        timer.schedule(
            () -> TaskFailures.runAndLogFailure(action::run),
            delay.toNanos(),
            TimeUnit.NANOSECONDS);
    return () -> due.cancel(false);
  }

  @Override
  public Executor threads(String name) {
    return task -> start(name, task);
  }

  private void start(String name, Runnable task) {
    try {
      pool.execute(() -> run(name, task));
    } catch (OutOfMemoryError e) {
      // No thread could be started. Retry later, because dropping the task would permanently stop
      // a repeating job, such as the heartbeats.
      after(RETRY_DELAY, () -> start(name, task));
    }
  }

  private static void run(String name, Runnable task) {
    Thread.currentThread().setName(name);
    TaskFailures.runAndLogFailure(task::run);
    Thread.currentThread().setName(IDLE_THREAD_NAME);
  }
}
