package io.kittenfs.client;

import io.kittenfs.api.PutResult;
import io.kittenfs.client.internal.Call;
import io.kittenfs.client.internal.RequestFailure;
import io.kittenfs.client.internal.Transport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A lock that expires unless its holder renews it. It cannot stop a holder that has paused for
 * longer, so guard writes with {@link WriteOptions#ifMatch}, too. Thread-safe.
 */
public final class Lock implements AutoCloseable {
  private final Transport transport;
  private final String key;
  private final Call renewal;

  /**
   * The request that releases the lock. It keeps one idempotency key, so that a retry after a lost
   * answer succeeds.
   */
  private final Call release;

  private boolean isReleased;

  /** Whether a release was sent whose outcome is unknown. */
  private boolean mayBeReleased;

  private Lock(Transport transport, String key, Duration ttl, String etag) {
    Map<String, String> ifHeld = Map.of("If-Match", etag);
    this.transport = transport;
    this.key = key;
    this.renewal = Call.ofKey("PATCH", key).with("ttl", Durations.text(ttl)).withHeaders(ifHeld);
    this.release = Call.ofKey("DELETE", key).withHeaders(ifHeld).idempotent();
  }

  /** Takes a lock as soon as it is free; empty if another client has it for all of the wait. */
  static Optional<Lock> acquire(Transport transport, String key, Duration ttl, Duration wait) {
    Supplier<Duration> left = transport.countDown(wait);
    while (true) {
      Call claim =
          WriteOptions.DEFAULT.ifAbsent().ttl(ttl).applyTo(Call.ofKey("PUT", key)).idempotent();
      try {
        return Optional.of(take(transport, claim, key, ttl));
      } catch (RequestFailure e) {
        if (e.mayHaveWritten()) {
          releaseInBackground(transport.fork(), claim, key, ttl);
        }
        if (e.code() != 412) {
          throw e;
        }
      }
      if (left.get().isZero()) {
        return Optional.empty();
      }
      awaitRelease(transport, key, Durations.limitToOnePoll(left.get()));
    }
  }

  private static Lock take(Transport transport, Call acquireCall, String key, Duration ttl) {
    return new Lock(
        transport, key, ttl, transport.put(acquireCall, Body.of("locked"), PutResult.class).etag());
  }

  /**
   * Releases a lock that a failed call may have taken: the repeated claim returns its ETag. That
   * happens in the background, because the caller has been interrupted or is out of time.
   */
  private static void releaseInBackground(
      Transport transportToClose, Call acquireCall, String key, Duration ttl) {
    Thread thread =
        new Thread(
            () -> {
              try (transportToClose) {
                take(transportToClose, acquireCall, key, ttl).close();
              } catch (KittenClientException e) {
                // Another client has the lock, or else it expires.
              }
            },
            "kittenfs-lock-release");
    thread.setDaemon(true);
    thread.start();
  }

  private static void awaitRelease(Transport transport, String key, Duration wait) {
    try {
      transport.askWithRetries(
          Call.ofKey("GET", key)
              .withHeaders(Map.of("If-None-Match", "*"))
              .with("wait", Durations.text(wait))
              .waiting(wait),
          Void.class);
    } catch (KittenClientException e) {
      // The key is gone, or it is still there at the end of the wait.
      if (e.code() != 404 && e.code() != 304) {
        throw e;
      }
    }
  }

  /**
   * Renews the lock: its time to live starts again.
   *
   * @throws KittenClientException with 412 if it has expired
   */
  public void renew() {
    send(transport, renewal);
  }

  /**
   * Releases the lock, even on an interrupted thread or after the client was closed. After a
   * success, further calls do nothing.
   *
   * @throws KittenClientException with 412 if it has expired
   */
  @Override
  public synchronized void close() {
    boolean wasInterrupted = false;
    try {
      while (!isReleased) {
        wasInterrupted |= Thread.interrupted();
        isReleased = tryRelease();
      }
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Sends the request that releases the lock. Returns false if the request was cancelled. */
  private boolean tryRelease() {
    try (Transport own = transport.isClosed() ? transport.fork() : null) {
      send(own == null ? transport : own, release);
      return true;
    } catch (RequestFailure e) {
      mayBeReleased |= e.mayHaveWritten();
      if (e.kind() == RequestFailure.Kind.CANCELLED) {
        return false;
      }
      throw mayBeReleased ? e.afterUnknownAttempt() : e;
    }
  }

  private void send(Transport callTransport, Call call) {
    try {
      callTransport.changeOnce(call, Void.class);
    } catch (RequestFailure e) {
      if (e.kind() == RequestFailure.Kind.REFUSED && (e.code() == 412 || e.code() == 404)) {
        throw (KittenClientException)
            new KittenClientException(
                    "The lock " + key + " is lost, so another client may have held it.", 412, false)
                .initCause(e);
      }
      throw e;
    }
  }
}
