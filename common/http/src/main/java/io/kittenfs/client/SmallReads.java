package io.kittenfs.client;

import io.kittenfs.model.NodeUrl;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpGenerator;
import org.eclipse.jetty.io.ClientConnectionFactory;
import org.eclipse.jetty.io.ClientConnector;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.RetainableByteBuffer;
import org.eclipse.jetty.io.Transport;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Promise;

/**
 * Reads small values from one node, on connections that serve nothing else. This is a shortcut:
 * Jetty's client takes more processor time for a request than its system calls do. It never waits
 * for a connection, and explains no failure; the caller then asks in the usual way. Safe for use by
 * many threads.
 */
final class SmallReads {
  private static final int MOST_CONNECTIONS = 256;
  private static final int LONGEST_REQUEST = 8 << 10;
  private static final long SECONDS_AFTER_FAILURE = 1;

  private final NodeUrl node;
  private final ClientConnector connector;
  private final Deque<SmallReadConnection> idle = new ConcurrentLinkedDeque<>();
  private final AtomicInteger open = new AtomicInteger();
  private final AtomicBoolean isConnecting = new AtomicBoolean();

  /**
   * @param node one without TLS
   */
  SmallReads(NodeUrl node, ClientConnector connector) {
    this.node = node;
    this.connector = connector;
  }

  /** As {@link NodeHttp#readSmall}. Without an idle connection, opens one for later reads. */
  CompletableFuture<Optional<SmallValue>> read(Target target, HttpFields.Mutable fields) {
    SmallReadConnection connection = idle.pollFirst();
    if (connection == null) {
      if (open.get() < MOST_CONNECTIONS && isConnecting.compareAndSet(false, true)) {
        // Resolving a name may wait.
        connector.getExecutor().execute(this::connect);
      }
      return CompletableFuture.completedFuture(Optional.empty());
    }
    RetainableByteBuffer request = connector.getByteBufferPool().acquire(LONGEST_REQUEST, true);
    try {
      ByteBuffer out = request.getByteBuffer();
      int start = BufferUtil.flipToFill(out);
      String head = "GET " + target + " HTTP/1.1\r\nHost: " + node.host() + ":" + node.port();
      out.put(BufferUtil.toBuffer(head + "\r\n"));
      HttpGenerator.putTo(fields, out);
      BufferUtil.flipToFlush(out, start);
      return connection.ask(out);
    } finally {
      request.release();
    }
  }

  private void connect() {
    ClientConnectionFactory connections =
        (end, unused) -> {
          open.incrementAndGet();
          return new SmallReadConnection(end, connector, idle::addFirst, this::closed);
        };
    Promise<Connection> outcome = Promise.from(opened -> isConnecting.set(false), this::failed);
    Map<String, Object> context = new ConcurrentHashMap<>();
    context.put(Transport.CONTEXT_KEY, Transport.TCP_IP);
    context.put(ClientConnectionFactory.CONTEXT_KEY, connections);
    context.put(ClientConnector.CONNECTION_PROMISE_CONTEXT_KEY, outcome);
    connector.connect(new InetSocketAddress(node.host(), node.port()), context);
  }

  private void failed(Throwable unused) {
    connector
        .getScheduler()
        .schedule(() -> isConnecting.set(false), SECONDS_AFTER_FAILURE, TimeUnit.SECONDS);
  }

  private void closed(SmallReadConnection connection) {
    idle.remove(connection);
    open.decrementAndGet();
  }
}
