package io.kittenfs.tasks;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * A reentrant lock that may be held while waiting for other threads. Unlike with a monitor, threads
 * wait for it through the scheduler, so it also works in a simulation with virtual time.
 */
public final class Mutex {
  private final Scheduler scheduler;
  private final AtomicReference<Thread> holder = new AtomicReference<>();
  private final Signal released = new Signal();

  /** What runs under the lock. */
  @FunctionalInterface
  public interface Section<E extends Exception> {
    /** Does the work. */
    void run() throws E;
  }

  /** A lock that is free. */
  public Mutex(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Runs a section as soon as no other one runs. */
  public <E extends Exception> void run(Section<E> section) throws E {
    boolean isTaken = lockUnlessHeld();
    try {
      section.run();
    } finally {
      release(isTaken);
    }
  }

  /** Runs a section under the lock, like {@link #run}, and returns its result. */
  public <R> R call(Supplier<R> section) {
    boolean isTaken = lockUnlessHeld();
    try {
      return section.get();
    } finally {
      release(isTaken);
    }
  }

  /** Takes the lock; returns false if this thread holds it already. */
  private boolean lockUnlessHeld() {
    Thread self = Thread.currentThread();
    if (self.equals(holder.get())) {
      return false;
    }
    released.awaitUninterruptibly(scheduler, () -> holder.compareAndSet(null, self));
    return true;
  }

  private void release(boolean wasLockedByCaller) {
    if (wasLockedByCaller) {
      holder.set(null);
      released.raise();
    }
  }
}
