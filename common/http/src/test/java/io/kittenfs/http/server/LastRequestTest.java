package io.kittenfs.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.OneConnection;
import io.kittenfs.tls.TlsFiles;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** After the last response the server reads on, so that it notices the end and frees the socket. */
class LastRequestTest {
  @Test
  void alsoIfItWasAnsweredAtOnce() throws IOException {
    try (HttpService service =
            ImpatientService.start(
                Duration.ofHours(1),
                TlsFiles.NONE,
                routes ->
                    routes.getValue(
                        "/kv",
                        (exchange, key, body) -> NonBlockingRoute.ANSWERED,
                        (exchange, key) -> exchange.status(500)));
        OneConnection client = new OneConnection(service.port())) {
      assertThat(client.ask(OneConnection.get("/kv/a", "Connection: close")))
          .startsWith("HTTP/1.1 200");
      // A server that reads closes the socket at unexpected bytes, as it does at the end.
      await().untilAsserted(() -> assertThatIOException().isThrownBy(() -> client.send("more")));
    }
  }
}
