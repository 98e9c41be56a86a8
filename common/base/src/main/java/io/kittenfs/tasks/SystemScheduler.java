package io.kittenfs.tasks;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * A scheduler with real time and real threads. It needs no closing: each thread ends after a minute
 * without work.
 */
public final class SystemScheduler implements Scheduler {
  private static final String IDLE = "idle";

  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, daemons("timer"));
  private final Executor pool = Executors.newCachedThreadPool(daemons(IDLE));

  /** A scheduler that has no thread yet. */
  public SystemScheduler() {
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(1, TimeUnit.MINUTES);
    timer.allowCoreThreadTimeOut(true);
  }

  private static ThreadFactory daemons(String name) {
    return new ThreadFactoryBuilder().setNameFormat(name).setDaemon(true).build();
  }

  @Override
  public Timer after(Duration delay, Runnable action) {
    Future<?> due =
        timer.schedule(
            () -> TaskFailures.logging(action::run), delay.toNanos(), TimeUnit.NANOSECONDS);
    return () -> due.cancel(false);
  }

  @Override
  public Executor threads(String name) {
    return task -> pool.execute(() -> run(name, task));
  }

  private static void run(String name, Runnable task) {
    Thread.currentThread().setName(name);
    TaskFailures.logging(task::run);
    Thread.currentThread().setName(IDLE);
  }
}
