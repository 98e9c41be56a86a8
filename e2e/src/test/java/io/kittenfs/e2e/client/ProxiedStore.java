package io.kittenfs.e2e.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.app.TestServer;
import io.kittenfs.client.ClientBuilder;
import io.kittenfs.client.KittenClient;
import io.kittenfs.fixture.FaultyRelay;
import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.fixture.Nginx;
import io.kittenfs.http.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;

/** A server behind a faulty relay, behind an nginx that closes idle connections after a second. */
final class ProxiedStore extends TestServer {
  static final String PASSWORD = "password-of-root";
  private static final String TOKEN = "root:" + PASSWORD;

  private static final Map<String, String> VARIABLES =
      merged(GUARDED, Map.of("KITTEN_ROOT_USER", "root", "KITTEN_ROOT_PASSWORD", PASSWORD));

  final FaultyRelay relay;
  final Nginx nginx;

  /** Goes straight to the server. */
  final KittenClient direct;

  ProxiedStore(Path directory) throws IOException {
    super(directory, LeasedPorts.next(), VARIABLES);
    int port = port();
    relay = new FaultyRelay(port);
    nginx =
        new Nginx(
            directory.resolve("nginx"),
            "/store/",
            relay.port(),
            "keepalive_timeout 1s; proxy_read_timeout 1d;");
    direct = KittenClient.at("127.0.0.1:" + port).token(TOKEN).build();
    assertThat(
            new RawClient(port)
                .send(
                    "POST", "/kv:buckets/versions?versioning=enabled", GuardedRoutes.bearer(TOKEN))
                .status())
        .isEqualTo(201);
  }

  void start() {
    start(VARIABLES);
  }

  /** A client that knows nginx under this many URLs. */
  ClientBuilder client(int urls) {
    return KittenClient.at(
            String.join(
                ",", Collections.nCopies(urls, "http://127.0.0.1:" + nginx.port() + "/store")))
        .token(TOKEN);
  }

  @Override
  public void close() {
    direct.close();
    try (relay;
        nginx) {
      stop();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
