package io.kittenfs.e2e.dev;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A master or a worker of a {@link DevCluster}: a real server in this process, which keeps its port
 * when it restarts. Thread-safe.
 */
public final class DevNode implements AutoCloseable {
  /** Starts a server with the existing data. */
  @FunctionalInterface
  interface Starter {
    /**
     * Starts the server.
     *
     * @param mustStop receives the reason if the master orders the worker to stop
     * @return stops the server
     */
    Closeable start(Consumer<String> mustStop) throws IOException;
  }

  private final int port;
  private final Starter starter;
  private Closeable server;
  private volatile String reasonToStop;

  DevNode(int port, Starter starter) {
    this.port = port;
    this.starter = starter;
  }

  /** Starts the server with the existing data, unless it is running. */
  public synchronized DevNode start() {
    try {
      if (server == null) {
        reasonToStop = null;
        server = starter.start(this::mustStop);
      }
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void mustStop(String reason) {
    reasonToStop = reason;
    stop();
  }

  /** Stops the server gracefully, as {@code kill} does, and keeps its data. Idempotent. */
  public synchronized void stop() {
    if (server == null) {
      return;
    }
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      server = null;
    }
  }

  /** Stops the server if it is running, and starts it again on the same port. */
  public DevNode restart() {
    stop();
    return start();
  }

  /** Whether the server was started, and not stopped since. */
  public synchronized boolean isRunning() {
    return server != null;
  }

  /** Why the master ordered this worker to stop; empty if it did not. */
  public Optional<String> reasonToStop() {
    return Optional.ofNullable(reasonToStop);
  }

  /** The port, which never changes. */
  public int port() {
    return port;
  }

  /** The URL of the node, such as {@code http://127.0.0.1:3000}. */
  public String url() {
    return "http://127.0.0.1:" + port;
  }

  /** A client of this node. */
  public RawClient client() {
    return new RawClient(port);
  }

  /** Sends a request without a body, with all rights. */
  public Reply send(String method, String target) {
    return client().send(method, target, GuardedRoutes.bearer(GuardedRoutes.SECRET));
  }

  /** Sends a request with a body, with all rights. */
  public Reply send(String method, String target, String body) {
    return client().sendText(method, target, body, GuardedRoutes.bearer(GuardedRoutes.SECRET));
  }

  /** The index of this worker; -1 if it has none yet. */
  public int index() {
    String index = send("GET", "/getindex").text().strip();
    return index.matches("[0-9]+") ? Integer.parseInt(index) : -1;
  }

  @Override
  public void close() {
    stop();
  }
}
