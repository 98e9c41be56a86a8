package io.kittenfs.http.body;

import io.kittenfs.model.cluster.ThreadBudget;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;

/**
 * Reads what a client still sends after it was answered. If the connection were closed instead, the
 * client would lose the response (RFC 9112, section 9.6), and could not know what became of a
 * write. Safe for use by many threads.
 */
public final class UnreadBody {
  /**
   * The most bytes that are read and discarded of a body that no route began to read. The client of
   * a longer body may lose the response.
   */
  private static final int MAX_BYTES = 1 << 20;

  private static final int PIECE_BYTES = 8 << 10;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final long IDLE_TIMEOUT_MILLIS = 2_000;

  /**
   * Limits the threads that wait for the rest of a body, since even unauthenticated clients can
   * cause such a wait.
   */
  private final Semaphore threads = new Semaphore(ThreadBudget.THREADS_FOR_UNKNOWN_SENDERS);

  /**
   * Whether some of the body may still arrive.
   *
   * @param fields of the request
   * @param wasBodyRequested whether the body was requested: a client that waits for that has not
   *     sent it
   */
  public static boolean mayStillArrive(HttpFields fields, boolean wasBodyRequested) {
    boolean hasBody =
        fields.contains(HttpHeader.CONTENT_LENGTH) || fields.contains(HttpHeader.TRANSFER_ENCODING);
    return hasBody && (wasBodyRequested || !fields.contains(HttpHeader.EXPECT));
  }

  /**
   * Reads the rest of a body, once the response is being sent. Soon gives up on a slow client,
   * since others need this thread.
   *
   * @param request whose body it is
   * @param wasBodyRequested whether a route began to read it; then only the time is limited
   * @throws IOException when the client is gone, or silent, or when too many threads are here
   *     already
   */
  public void discardRest(Request request, InputStream rest, boolean wasBodyRequested)
      throws IOException {
    if (!threads.tryAcquire()) {
      throw new IOException("too many clients still send bodies of finished requests");
    }
    try {
      discardFrom(
          request.getConnectionMetaData().getConnection().getEndPoint(),
          rest,
          wasBodyRequested ? Long.MAX_VALUE : MAX_BYTES);
    } finally {
      threads.release();
    }
  }

  private static void discardFrom(EndPoint socket, InputStream rest, long maxBytes)
      throws IOException {
    long usual = socket.getIdleTimeout();
    socket.setIdleTimeout(Math.min(usual, IDLE_TIMEOUT_MILLIS));
    try {
      exhaust(rest, maxBytes);
    } finally {
      socket.setIdleTimeout(usual);
    }
  }

  private static void exhaust(InputStream rest, long maxBytes) throws IOException {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    // Nearly all bodies were read to their end, so this is checked before there is a buffer.
    int read = rest.read();
    byte[] piece = new byte[read < 0 ? 0 : PIECE_BYTES];
    for (long taken = 0; read >= 0 && taken < maxBytes && System.nanoTime() < end; taken += read) {
      read = rest.read(piece);
    }
  }
}
