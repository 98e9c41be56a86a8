package io.kittenfs.tasks;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * A part of a node, such as a store, that can be opened and closed while requests use it. Closing
 * refuses new uses at once and waits for running ones. Safe for use by many threads.
 *
 * @param <T> the type of that part
 */
public class Openable<T extends Closeable> implements Closeable {
  private final Opener<T> opener;

  private final Scheduler scheduler;
  private final Mutex openCloseLock;
  private final AtomicInteger activeUses = new AtomicInteger();
  private final Signal lastUseEnded = new Signal();

  /** Null while closed; changed under {@link #openCloseLock}. */
  private volatile T openResource;

  /** Opens the part. */
  @FunctionalInterface
  public interface Opener<T> {
    /**
     * Opens the part.
     *
     * @throws IOException when that is not possible now
     */
    T open() throws IOException;
  }

  /** One use of the open part. */
  @FunctionalInterface
  public interface Use<T> {
    /** Uses the part, which stays open until this returns. */
    void use(T opened) throws IOException;
  }

  /** Creates a holder whose part is still closed. */
  public Openable(Opener<T> opener, Scheduler scheduler) {
    this.opener = opener;
    this.scheduler = scheduler;
    this.openCloseLock = new Mutex(scheduler);
  }

  /**
   * Uses the part, if it is open.
   *
   * @return whether the part was open
   * @throws IOException what the use throws
   */
  public boolean use(Use<? super T> use) throws IOException {
    T lent = borrow();
    if (lent == null) {
      return false;
    }
    try {
      use.use(lent);
      return true;
    } finally {
      giveBack();
    }
  }

  /** Applies a function to the part; empty while it is closed. */
  public <R> Optional<R> applyIfOpen(Function<? super T, R> function) {
    T lent = borrow();
    if (lent == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(function.apply(lent));
    } finally {
      giveBack();
    }
  }

  /** Returns the part and counts a use; null while the part is closed. */
  private T borrow() {
    if (openResource == null) {
      return null;
    }
    // The use is counted before the field is read again. So either a thread that closes the part
    // sees this use and waits, or this thread sees that the part is closed.
    activeUses.incrementAndGet();
    T lent = openResource;
    if (lent == null) {
      giveBack();
    }
    return lent;
  }

  private void giveBack() {
    if (activeUses.decrementAndGet() == 0) {
      lastUseEnded.raise();
    }
  }

  /** How many uses run now. */
  public int activeUses() {
    return activeUses.get();
  }

  /** Whether the part is open for use. */
  public boolean isOpen() {
    return openResource != null;
  }

  /**
   * Opens the part unless it is open.
   *
   * @throws IOException as the opener does
   */
  public void open() throws IOException {
    openCloseLock.run(() -> openResource = openResource == null ? opener.open() : openResource);
  }

  /** Waits for running uses, then closes the part. Idempotent. */
  @Override
  public void close() throws IOException {
    openCloseLock.run(this::closeWhenUnused);
  }

  private void closeWhenUnused() throws IOException {
    T closing = openResource;
    if (closing != null) {
      openResource = null;
      lastUseEnded.awaitUninterruptibly(scheduler, () -> activeUses.get() == 0);
      closing.close();
    }
  }
}
