package io.kittenfs.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The timeout also ends a transfer that stops in the middle of its body. */
class StalledTransfersTest {
  private static final int MORE_THAN_SOCKETS_HOLD = 32 << 20;

  private HttpServer server;
  @AutoClose private KittenClient client;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    // Each exchange stays open: no request is read, and no response ends.
    server.createContext(
        "/",
        exchange -> {
          if (exchange.getRequestMethod().equals("GET")) {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write('a');
            exchange.getResponseBody().flush();
          }
        });
    server.start();
    client =
        KittenClient.at("http://127.0.0.1:" + server.getAddress().getPort())
            .attempts(1)
            .timeout(Duration.ofSeconds(2))
            .build();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void aDownloadEnds() throws IOException {
    try (Value value = client.get("key").orElseThrow()) {
      assertThat(value.stream().read()).isEqualTo('a');
      assertThatThrownBy(() -> value.stream().read()).isInstanceOf(SocketTimeoutException.class);
    }
  }

  @Test
  void anUploadEnds() {
    assertThatThrownBy(() -> client.put("key", Body.of(new byte[MORE_THAN_SOCKETS_HOLD])))
        .isInstanceOf(KittenClientException.class)
        .hasCauseInstanceOf(SocketTimeoutException.class);
  }
}
