package io.kittenfs.app;

import static org.awaitility.Awaitility.await;

import com.google.common.collect.ImmutableMap;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.app.serve.KittenServer;
import io.kittenfs.app.serve.ServerSettings;
import io.kittenfs.http.RawClient;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** A master and a worker in this process, started as {@code kittenfs serve} starts them. */
public class TestServer implements Closeable {
  /** The variables of a server that requires a token or {@link GuardedRoutes#SECRET}. */
  public static final ImmutableMap<String, String> GUARDED =
      ImmutableMap.of("KITTEN_CLUSTER_SECRET", GuardedRoutes.SECRET);

  private final Path directory;
  private final int port;
  private KittenServer server;

  /**
   * Starts the server, and waits until both nodes serve keys.
   *
   * @param port 0 for any free one, which may change with each start
   * @param variables the settings, as in the environment
   */
  public TestServer(Path directory, int port, Map<String, String> variables) {
    this.directory = directory;
    this.port = port;
    start(variables);
  }

  /** All these variables; later ones win. */
  public static Map<String, String> merged(Map<String, String> first, Map<String, String> second) {
    return ImmutableMap.<String, String>builder().putAll(first).putAll(second).buildKeepingLast();
  }

  /** Starts the server again after {@link #stop}. */
  public final void start(Map<String, String> variables) {
    try {
      server = KittenServer.start(ServerSettings.of(directory, port, variables));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    await()
        .pollDelay(Duration.ZERO)
        .until(() -> worker().send("GET", "/ready/here").status() == 200);
  }

  public final void stop() {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The port of the master. */
  public final int port() {
    return server.address().port();
  }

  public final int workerPort() {
    return server.workerAddresses().get(0).port();
  }

  public final RawClient master() {
    return new RawClient(port());
  }

  public final RawClient worker() {
    return new RawClient(workerPort());
  }

  @Override
  public void close() {
    stop();
  }
}
