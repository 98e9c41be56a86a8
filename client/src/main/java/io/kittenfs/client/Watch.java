package io.kittenfs.client;

import io.kittenfs.api.Change;
import io.kittenfs.api.ChangePage;
import io.kittenfs.client.internal.Call;
import io.kittenfs.client.internal.RequestFailure;
import io.kittenfs.client.internal.Transport;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Supplier;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * The changes of keys with a prefix, each at least once; quick changes of one key may come as one.
 * After a failure it can be asked again. Used by one thread; any other may close it.
 */
public final class Watch implements Iterator<Change>, AutoCloseable {
  private final Transport transport;
  private final String prefix;
  private final Queue<Change> unread = new ArrayDeque<>();
  private String cursorBeforePage;
  private String cursorAfterPage;

  /**
   * Whether {@code close} was called on this watch. It stays false if only the client was closed.
   */
  private volatile boolean isClosed;

  /**
   * @param transport is closed with this watch
   */
  Watch(Transport transport, String prefix, String since, ChangePage first) {
    this.transport = transport;
    this.prefix = prefix;
    this.cursorAfterPage = since;
    add(first);
  }

  static ChangePage page(Transport transport, String prefix, String sinceCursor, Duration wait) {
    return transport.askWithRetries(
        Call.of("GET", "/kv:changes")
            .with("prefix", prefix)
            .with("since", sinceCursor)
            .with("wait", Durations.text(wait))
            .waiting(wait),
        ChangePage.class);
  }

  private void add(ChangePage page) {
    cursorBeforePage = cursorAfterPage;
    cursorAfterPage = page.cursor();
    unread.addAll(page.changes());
  }

  /**
   * Waits for a change without a limit, also while the store restarts. Returns false once this
   * watch or its client is closed.
   *
   * @throws KittenClientException after an interrupt or a refusal; with 410 if the changes are no
   *     longer known
   */
  @Override
  public boolean hasNext() {
    while (unread.isEmpty() && !transport.isClosed()) {
      try {
        fetch();
      } catch (RequestFailure e) {
        if (!e.isOutage() || isUntrusted(e.getCause())) {
          throw e;
        }
        transport.pause();
      }
    }
    return !unread.isEmpty() && !isClosed;
  }

  /** Whether the server's certificate was rejected. A retry does not help with such a failure. */
  private static boolean isUntrusted(Throwable cause) {
    return cause instanceof SSLPeerUnverifiedException
        || (cause instanceof SSLHandshakeException
            && cause.getCause() instanceof CertificateException);
  }

  private void fetch() {
    try {
      add(page(transport, prefix, cursorAfterPage, Durations.MAX_POLL));
    } catch (RequestFailure e) {
      if (!transport.isClosed()) {
        throw e;
      }
    }
  }

  /**
   * Waits as {@link #hasNext} does, and returns the change.
   *
   * @throws NoSuchElementException if this watch is closed
   * @throws KittenClientException also if its client is closed
   */
  @Override
  public Change next() {
    if (!hasNext()) {
      throw isClosed
          ? new NoSuchElementException("The watch is closed.")
          : RequestFailure.cancelled(false);
    }
    return unread.remove();
  }

  /**
   * Returns the next change; empty if none comes within this time.
   *
   * @throws KittenClientException also if the store cannot be reached, or this watch is closed;
   *     with 503 if no change came, and those of some keys cannot be read now
   */
  public Optional<Change> poll(Duration wait) {
    if (transport.isClosed()) {
      throw RequestFailure.cancelled(false);
    }
    Supplier<Duration> left = transport.countDown(wait);
    while (unread.isEmpty()) {
      ChangePage page =
          page(transport, prefix, cursorAfterPage, Durations.limitToOnePoll(left.get()));
      add(page);
      if (unread.isEmpty() && !page.more() && left.get().isZero()) {
        requireComplete(page);
        break;
      }
    }
    return Optional.ofNullable(unread.poll());
  }

  private static void requireComplete(ChangePage page) {
    if (page.delayed() != null) {
      throw RequestFailure.ofStatus(
          RequestFailure.Kind.REFUSED,
          "The changes of some keys cannot be read now. " + page.delayed(),
          503,
          false);
    }
  }

  /**
   * The position for {@link KittenClient#watch(String, String)} from which a later watch gets all
   * changes that this one has not returned yet.
   */
  public String cursor() {
    return unread.isEmpty() ? cursorAfterPage : cursorBeforePage;
  }

  /** Ends a wait at once. The client stays open. */
  @Override
  public void close() {
    isClosed = true;
    transport.close();
  }
}
