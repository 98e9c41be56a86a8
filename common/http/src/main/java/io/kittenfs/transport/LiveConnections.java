package io.kittenfs.transport;

import io.kittenfs.http.Sockets;
import java.io.IOException;
import org.eclipse.jetty.client.Connection;
import org.eclipse.jetty.client.Destination;
import org.eclipse.jetty.client.DuplexConnectionPool;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.IO;

/**
 * The pool of connections to one node. Before an idle connection is reused, the pool checks that
 * the node has not closed it. A stopping server closes its connections before this client notices,
 * and if a request failed on such a connection, it would be unknown whether the request had
 * arrived.
 */
final class LiveConnections extends DuplexConnectionPool {
  /**
   * After this time without a request a connection is closed. Well below a server's idle timeout: a
   * request fails on a connection that the server is closing, and nothing is sent again.
   */
  static final long IDLE_MILLIS = 10_000;

  LiveConnections(Destination node, int atMost) {
    super(node, atMost);
  }

  @Override
  protected Connection activate() {
    Connection connection = super.activate();
    while (connection != null && hasEnded(connection)) {
      drop(connection);
      connection = super.activate();
    }
    return connection;
  }

  @Override
  public boolean release(Connection connection) {
    setIdleTimeout(connection, IDLE_MILLIS);
    return super.release(connection);
  }

  /** Closes idle connections: where one has failed, the others may fail, too. */
  void dropIdle() {
    for (Connection idle = super.activate(); idle != null; idle = super.activate()) {
      drop(idle);
    }
  }

  private void drop(Connection connection) {
    if (remove(connection)) {
      IO.close(connection);
    }
  }

  /** Sets the time without a byte after which a connection is closed; zero for no limit. */
  static void setIdleTimeout(Connection connection, long millis) {
    if (connection instanceof org.eclipse.jetty.io.Connection io) {
      EndPoint end = io.getEndPoint();
      // Over TLS the socket, whose timeout applies, is wrapped.
      EndPoint socket = Sockets.unwrapTls(end);
      if (socket instanceof org.eclipse.jetty.io.IdleTimeout timed) {
        // Restart the idle time: the connection may have been idle for longer than the new timeout.
        timed.notIdle();
      }
      socket.setIdleTimeout(millis);
    }
  }

  /**
   * Whether the node has closed a connection that was used before. A node sends nothing unasked, so
   * an unexpected byte also makes the connection unusable.
   */
  private static boolean hasEnded(Connection connection) {
    if (!(connection instanceof org.eclipse.jetty.io.Connection io) || io.getMessagesIn() == 0) {
      return false;
    }
    try {
      return io.getEndPoint().fill(BufferUtil.allocate(1)) != 0;
    } catch (IOException e) {
      return true;
    }
  }
}
