package io.kittenfs.http.server;

import io.kittenfs.http.Sockets;
import io.kittenfs.http.jetty.InputWatch;
import io.kittenfs.http.server.Http1Connections.SingleReaderConnection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.IdleTimeout;
import org.eclipse.jetty.server.Request;

/**
 * Watches the connection of a long poll, to notice when the client leaves. It also suspends the
 * connection's idle timeout, which would otherwise fail a response that is written just as the
 * timeout expires. Used by one thread at a time.
 */
final class WaitingClient {
  private final EndPoint socket;
  private final long idleMillis;
  private final InputWatch input;
  private boolean isSuspended = true;

  /**
   * @param interrupt runs if the client leaves or sends another request, and must not block; see
   *     {@link io.kittenfs.http.AsyncExchange#beginWait}
   */
  WaitingClient(Request request, Runnable interrupt) {
    SingleReaderConnection connection =
        (SingleReaderConnection) request.getConnectionMetaData().getConnection();
    this.socket = Sockets.unwrapTls(connection.getEndPoint());
    this.idleMillis = socket.getIdleTimeout();
    socket.setIdleTimeout(0);
    this.input = connection.watchInput(interrupt);
  }

  /** Restarts the idle timeout. Call it before anything is written. */
  void beginAnswer() {
    if (isSuspended) {
      isSuspended = false;
      if (socket instanceof IdleTimeout timeout) {
        timeout.notIdle();
      }
      socket.setIdleTimeout(idleMillis);
    }
  }

  /**
   * Restores the idle timeout and stops watching the connection, so that Jetty can read from it
   * again. Call this before the request completes.
   */
  void end() {
    beginAnswer();
    input.stop();
  }
}
