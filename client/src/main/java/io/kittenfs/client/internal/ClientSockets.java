package io.kittenfs.client.internal;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.WeakHashMap;
import javax.net.SocketFactory;

/**
 * Creates and tracks the sockets of one client. Each is backed by a {@code SocketChannel}, because
 * an interrupt unblocks a thread only on such sockets. Thread-safe.
 */
final class ClientSockets extends SocketFactory {
  /** The channels of this client, each with whether it has carried a request. Guarded by this. */
  private final Map<SocketChannel, Boolean> wasUsedByChannel = new WeakHashMap<>();

  private boolean isClosed;

  /** The other side has closed an idle connection, and no byte of the request was sent. */
  static final class StaleConnectionException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  @Override
  public synchronized Socket createSocket() throws IOException {
    if (isClosed) {
      throw new SocketException("the client is closed");
    }
    SocketChannel channel = SocketChannel.open();
    wasUsedByChannel.put(channel, false);
    return new BufferedSocket(channel.socket());
  }

  @Override
  public Socket createSocket(String host, int port) {
    throw connectUnsupportedError();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort) {
    throw connectUnsupportedError();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) {
    throw connectUnsupportedError();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
    throw connectUnsupportedError();
  }

  private static UnsupportedOperationException connectUnsupportedError() {
    return new UnsupportedOperationException("OkHttp connects its sockets itself.");
  }

  /**
   * Checks a connection of HTTP/1.1 before a request, and closes it if it is stale. OkHttp does
   * that only after ten idle seconds.
   */
  void requireOpen(Socket socket) throws IOException {
    SocketChannel channel = socket.getChannel();
    // A new connection is not checked, because it may have unread TLS session tickets. A
    // connection through a SOCKS proxy cannot be checked, because it has no channel.
    if (channel != null && markUsed(channel) && !isOpenAndIdle(channel)) {
      channel.close();
      throw new StaleConnectionException();
    }
  }

  /** Returns whether the channel was used before. */
  private synchronized boolean markUsed(SocketChannel channel) {
    return Boolean.TRUE.equals(wasUsedByChannel.put(channel, true));
  }

  /**
   * Whether the connection is open and has nothing to read. Between two requests, anything readable
   * means that the server is closing the connection.
   */
  private static boolean isOpenAndIdle(SocketChannel channel) {
    try {
      channel.configureBlocking(false);
      int count = channel.read(ByteBuffer.allocate(1));
      channel.configureBlocking(true);
      return count == 0;
    } catch (IOException e) {
      return false;
    }
  }

  synchronized boolean isClosed() {
    return isClosed;
  }

  /** Closes all sockets, also those of values that are still open. */
  synchronized void close() {
    isClosed = true;
    for (SocketChannel channel : wasUsedByChannel.keySet()) {
      try {
        channel.close();
      } catch (IOException e) {
        // The channel counts as closed all the same.
      }
    }
  }
}
