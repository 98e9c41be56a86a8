package io.kittenfs.simulation.clients;

import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongUnaryOperator;

/**
 * Threads that repeat tasks until they are stopped. The first failure stops all of them, and is
 * thrown to the test that waits for them.
 */
public final class Clients implements AutoCloseable {
  /** The task of a client. */
  @FunctionalInterface
  public interface Task {
    /** Runs the task once. */
    void run() throws Exception;
  }

  /** A task that runs once for each number. */
  @FunctionalInterface
  public interface NumberedTask {
    /** Runs the task for one number. */
    void run(int number) throws Exception;
  }

  private static final long MAX_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(60);

  private final LongUnaryOperator pause;
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private volatile boolean stopped;

  /** Creates clients that pause three times as long as they work. */
  public Clients() {
    this(worked -> Math.min(3 * worked, MAX_REST_NANOS));
  }

  /**
   * Creates clients with other pauses.
   *
   * @param pause the nanoseconds of a pause, from those that the turn before took
   */
  public Clients(LongUnaryOperator pause) {
    this.pause = pause;
  }

  /** Runs a task once for each number below a count, on several threads. */
  public static void forEach(int threads, int count, NumberedTask task) {
    AtomicInteger next = new AtomicInteger();
    try (Clients clients = new Clients()) {
      for (int i = 0; i < threads; i++) {
        clients.spawn(
            "client " + i,
            () -> {
              for (int it = next.getAndIncrement(); it < count; it = next.getAndIncrement()) {
                task.run(it);
              }
            });
      }
      clients.join();
      clients.check();
    }
  }

  /**
   * Starts a client that repeats a task. It pauses after each turn, to leave the processor to the
   * starting nodes and moving slots that the tests wait for.
   */
  public void repeat(String name, Task task) {
    spawn(
        name,
        () -> {
          while (!stopped) {
            long begin = System.nanoTime();
            task.run();
            LockSupport.parkNanos(pause.applyAsLong(System.nanoTime() - begin));
          }
        });
  }

  private void spawn(String name, Task task) {
    Thread thread = new Thread(() -> run(task), name);
    threads.add(thread);
    thread.start();
  }

  private void run(Task task) {
    try {
      task.run();
    } catch (Exception | AssertionError e) {
      failure.compareAndSet(null, e);
      stopped = true;
    }
  }

  /** Fails if a client has failed. */
  public void check() {
    if (failure.get() != null) {
      throw new AssertionError("A client failed: " + failure.get().getMessage(), failure.get());
    }
  }

  /** Lets the clients work until a condition holds. */
  public void until(String what, Duration timeout, Callable<Boolean> condition) {
    await(what)
        .atMost(timeout)
        .pollInterval(Duration.ofMillis(200))
        .failFast(this::check)
        .until(condition);
  }

  /** Lets the clients finish their turns, and fails if one has failed. */
  public void stop() {
    close();
    check();
  }

  private void join() {
    threads.forEach(Uninterruptibles::joinUninterruptibly);
  }

  /** Lets the clients finish their turns. */
  @Override
  public void close() {
    stopped = true;
    join();
  }
}
