package io.kittenfs.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.kittenfs.model.event.WebhookTarget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import okhttp3.HttpUrl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A webhook follows a redirect only if that keeps the POST, and gives nobody else the token. */
class RedirectedWebhookTest {
  private final List<String> received = new CopyOnWriteArrayList<>();
  private HttpServer first;
  private HttpServer second;

  @BeforeEach
  void start() throws IOException {
    first = serve();
    second = serve();
  }

  @AfterEach
  void stop() {
    first.stop(0);
    second.stop(0);
  }

  /** Answers a request for /STATUS?LOCATION with that redirect. */
  private HttpServer serve() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String body =
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          String path = exchange.getRequestURI().getPath();
          if (path.equals("/end")) {
            received.add(
                String.join(
                    " ",
                    exchange.getRequestMethod(),
                    exchange.getRequestHeaders().getFirst("Authorization"),
                    body));
            exchange.sendResponseHeaders(204, -1);
          } else {
            exchange
                .getResponseHeaders()
                .add(
                    "Location",
                    Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), path));
            exchange.sendResponseHeaders(Integer.parseInt(path.substring(1)), -1);
          }
          exchange.close();
        });
    server.start();
    return server;
  }

  private static String url(HttpServer server) {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private Optional<Webhook.Rejection> post(String target) {
    try (Webhook webhook =
        new HttpWebhook(
            new WebhookTarget(HttpUrl.get(url(first) + target), "purr"), InstantSource.system())) {
      return webhook.post("{}");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 301, 302, 303, 307, 308})
  void eachStatusToEachPlace(int status) {
    String otherName = url(first).replace("127.0.0.1", "localhost");
    for (String place : List.of("", url(first), url(second), otherName)) {
      boolean isSafe = status >= 307 && (place.isEmpty() || place.equals(url(first)));
      received.clear();

      Optional<Webhook.Rejection> rejection = post("/" + status + "?" + place + "/end");

      assertThat(received).isEqualTo(isSafe ? List.of("POST Bearer purr {}") : List.of());
      assertThat(rejection.filter(it -> !it.isFinal() && it.why().contains("redirect")).isEmpty())
          .isEqualTo(isSafe);
    }
  }

  @Test
  void aLoopEnds() {
    assertThat(post("/307").orElseThrow().why()).contains("one too many");
  }

  @ParameterizedTest
  @CsvSource({
    "http://a.invalid/, https://a.invalid/, true",
    "https://a.invalid/, http://a.invalid/, false",
    "https://a.invalid:8443/, http://a.invalid:8443/, false",
    "http://a.invalid/, https://b.a.invalid/, false",
    "http://a.invalid:8080/, https://a.invalid/, false"
  })
  void tlsMayBeginButNotEnd(String from, String to, boolean isFollowed) {
    assertThat(HttpWebhook.whyNotFollowed(308, HttpUrl.get(from), HttpUrl.get(to)).isEmpty())
        .isEqualTo(isFollowed);
  }
}
