package io.kittenfs.http.body;

import io.kittenfs.http.Sockets;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ConnectionMetaData;

/**
 * Keeps a response that breaks off from looking whole. Jetty sends no chunks to a client that asks
 * for {@code Connection: close} or speaks HTTP/1.0, as proxies do. Without a length, such a client
 * takes the end of the connection for the end of the body, unless the connection is reset.
 */
public final class BrokenResponses {
  private BrokenResponses() {}

  /**
   * Resets the connection if the client has no other way to notice that the response is incomplete.
   * Called before Jetty aborts the response.
   */
  public static void resetIfUnframed(ConnectionMetaData connection, HttpFields response) {
    if (connection.isPersistent() || response.contains(HttpHeader.CONTENT_LENGTH)) {
      return;
    }
    EndPoint end = connection.getConnection().getEndPoint();
    EndPoint socket = Sockets.unwrapTls(end);
    try {
      if (socket.getTransport() instanceof SocketChannel channel) {
        channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        socket.close();
      }
    } catch (IOException e) {
      // The connection is closed already.
    }
  }
}
