package io.kittenfs.e2e.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.app.serve.KittenServer;
import io.kittenfs.app.serve.ServerSettings;
import io.kittenfs.client.ClientBuilder;
import io.kittenfs.client.KittenClient;
import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.fixture.Nginx;
import io.kittenfs.http.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;

/** A server behind a faulty relay, behind an nginx that closes idle connections after a second. */
final class ProxiedStore implements AutoCloseable {
  static final String PASSWORD = "password-of-root";
  private static final String TOKEN = "root:" + PASSWORD;

  final FaultyRelay relay;
  final Nginx nginx;

  /** Goes straight to the server. */
  final KittenClient direct;

  private final int port = LeasedPorts.next();
  private final Path directory;
  private KittenServer server;

  ProxiedStore(Path directory) throws IOException {
    this.directory = directory;
    relay = new FaultyRelay(port);
    nginx =
        new Nginx(
            directory.resolve("nginx"),
            "/store/",
            relay.port(),
            "keepalive_timeout 1s; proxy_read_timeout 1d;");
    direct = KittenClient.at("127.0.0.1:" + port).token(TOKEN).build();
    start();
    assertThat(
            new RawClient(port)
                .send(
                    "POST", "/kv:buckets/versions?versioning=enabled", GuardedRoutes.bearer(TOKEN))
                .status())
        .isEqualTo(201);
  }

  void start() throws IOException {
    server =
        KittenServer.start(
            ServerSettings.of(
                directory,
                port,
                Map.of(
                    "KITTEN_CLUSTER_SECRET",
                    GuardedRoutes.SECRET,
                    "KITTEN_ROOT_USER",
                    "root",
                    "KITTEN_ROOT_PASSWORD",
                    PASSWORD)));
  }

  void stop() throws IOException {
    server.close();
  }

  /** A client that knows nginx under this many URLs. */
  ClientBuilder client(int urls) {
    return KittenClient.at(
            String.join(
                ",", Collections.nCopies(urls, "http://127.0.0.1:" + nginx.port() + "/store")))
        .token(TOKEN);
  }

  @Override
  public void close() throws IOException {
    direct.close();
    nginx.close();
    relay.close();
    stop();
  }
}
