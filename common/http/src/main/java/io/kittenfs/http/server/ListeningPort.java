package io.kittenfs.http.server;

import io.kittenfs.access.http.AccessControl;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.settings.HttpSettings;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.tls.NodeTls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A TCP port that this node has bound. Clients that connect wait in its backlog until an {@link
 * HttpService} starts to accept them. Immutable.
 */
public final class ListeningPort implements Port {
  private static final int FIRST_UNPRIVILEGED_PORT = 1024;
  private static final int CONNECT_MILLIS = 1000;

  /**
   * How many clients may connect at once; the system may allow fewer. A client beyond that waits a
   * second for its retry.
   */
  private static final int BACKLOG = 1024;

  private final HttpSettings settings;
  private final NodeUrl url;
  private final ServerSocketChannel channel;

  private ListeningPort(HttpSettings settings, ServerSocketChannel channel) {
    this.url = new NodeUrl(settings.scheme(), settings.host(), channel.socket().getLocalPort());
    this.settings = settings;
    this.channel = channel;
  }

  /**
   * Takes the port.
   *
   * @throws KittenException CONFLICT when another process has it, FORBIDDEN when this user may not
   *     take it, UNAVAILABLE when the address is not one of this machine
   */
  public static ListeningPort open(HttpSettings settings) {
    try {
      return new ListeningPort(settings, bound(settings.host(), settings.port()));
    } catch (IOException | UnresolvedAddressException e) {
      throw explainBindFailure(settings.host(), settings.port(), e);
    }
  }

  private static ServerSocketChannel bound(String host, int port) throws IOException {
    ServerSocketChannel channel = ServerSocketChannel.open();
    try {
      // Without this option, a restarted node would wait for the connections of its predecessor.
      channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      return channel.bind(new InetSocketAddress(host, port), BACKLOG);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  /**
   * Finds out by probing why the port could not be bound, since the system reports the cause only
   * as localised text.
   */
  private static KittenException explainBindFailure(String host, int port, Exception cause) {
    String what = "Cannot listen on " + host + " port " + port + ": ";
    if (!isLocalAddress(host)) {
      return new KittenException(
          ErrorCode.UNAVAILABLE,
          what + "this is not an address of this machine. Choose one of its own with --host.",
          cause);
    }
    if (port < FIRST_UNPRIVILEGED_PORT && !acceptsConnections(host, port)) {
      return new KittenException(
          ErrorCode.FORBIDDEN,
          what
              + "permission denied. Ports below 1024 need administrator rights: choose another with"
              + " --port.",
          cause);
    }
    return new KittenException(
        ErrorCode.CONFLICT,
        what
            + "the port is taken. Stop the process that listens there, or choose another port with"
            + " --port.",
        cause);
  }

  private static boolean isLocalAddress(String host) {
    try {
      bound(host, 0).close();
      return true;
    } catch (IOException | UnresolvedAddressException e) {
      return false;
    }
  }

  private static boolean acceptsConnections(String host, int port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.getByName(host), port), CONNECT_MILLIS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** The port number, 1 to 65,535, also when any free one was requested. */
  public int number() {
    return url.port();
  }

  @Override
  public HttpService serve(
      NodeTls tls, Supplier<NodeIdentity> self, AccessControl control, Consumer<Routes> routes) {
    return HttpService.start(settings, this, tls, self, control, routes);
  }

  @Override
  public NodeUrl url() {
    return url;
  }

  /** The bound socket, for the server that takes over. */
  ServerSocketChannel channel() {
    return channel;
  }

  /** Releases the port. Idempotent. */
  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
