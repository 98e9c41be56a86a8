package io.kittenfs.app.serve;

import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A {@link KittenServer} for kittenfs-junit, which runs it in a class loader of its own, and so can
 * only share types of the JDK with it. It supplies its URL.
 */
public final class EmbeddedServer implements Supplier<URI>, Closeable {
  private final KittenServer server;

  /**
   * Starts a cluster of one machine on a free port, with these variables instead of the
   * environment.
   */
  public EmbeddedServer(Path directory, Map<String, String> variables) throws IOException {
    server = KittenServer.start(ServerSettings.of(directory, 0, variables));
  }

  /** With an IP address, for which S3 clients put the bucket in the path. */
  @Override
  public URI get() {
    return URI.create("http://127.0.0.1:" + server.address().port());
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
