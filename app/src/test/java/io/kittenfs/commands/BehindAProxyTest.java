package io.kittenfs.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Strings;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kittenfs.client.internal.Call;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What commands send to a proxy, and what they make of its failures. */
class BehindAProxyTest {
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<String> keysOfWrites = new CopyOnWriteArrayList<>();
  private HttpServer proxy;

  @BeforeEach
  void start() throws IOException {
    proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext("/", this::answer);
    proxy.start();
  }

  @AfterEach
  void stop() {
    proxy.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String target = exchange.getRequestURI().toString();
      requests.add(target + " " + exchange.getRequestHeaders().getFirst("Authorization"));
      if (!exchange.getRequestMethod().equals("GET")) {
        keysOfWrites.add(
            Strings.nullToEmpty(exchange.getRequestHeaders().getFirst("Idempotency-Key")));
      }
      exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
      exchange.getResponseHeaders().add("Location", "/elsewhere");
      if (!target.endsWith("lost")) {
        exchange.sendResponseHeaders(target.endsWith("moved") ? 301 : 200, -1);
      }
    }
  }

  private RemoteKeys client(String user, String path) throws IOException {
    String url = "http://" + user + "127.0.0.1:" + proxy.getAddress().getPort() + path;
    return new RemoteKeys(
        CommandContext.ofProcess(Map.of("KITTEN_URL", url)).withPause(pause -> {}),
        false,
        message -> {});
  }

  @ParameterizedTest
  @CsvSource({"'', /kv", "/kv/, /kv", "/ui, /kv", "/files, /files/kv", "/files/, /files/kv"})
  void pathAndPasswordOfTheUrlAreUsed(String path, String asked) throws IOException {
    RemoteKeys keys = client("me:secret@", path);
    keys.send("GET", "a").close();
    assertThat(requests).containsExactly(asked + "?key=a Basic bWU6c2VjcmV0");
    assertThat(keys.urlOnLastAnsweringNode("/")).doesNotContain("secret");
  }

  @Test
  void aRedirectIsNamedAndNotFollowed() {
    assertThatThrownBy(() -> client("", "").send("DELETE", "moved"))
        .hasMessageContaining("redirects to /elsewhere");
    assertThat(requests).noneMatch(request -> request.startsWith("/elsewhere"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"DELETE", "POST"})
  void aWriteWithoutAnAnswerIsRepeatedOnlyWithItsIdempotencyKey(String method) throws IOException {
    RemoteKeys keys = client("", "");
    assertThatThrownBy(() -> keys.send(method, "lost"))
        .isInstanceOfSatisfying(
            CommandFailure.class,
            e -> assertThat(e.exitCode()).isEqualTo(CommandFailure.OUTCOME_UNKNOWN));
    assertThat(keysOfWrites)
        .hasSizeGreaterThan(1)
        .doesNotContain("")
        .containsOnly(keysOfWrites.get(0));
  }

  @Test
  void aWriteWithoutAnIdempotencyKeyIsNotRepeated() throws IOException {
    RemoteKeys keys = client("", "");
    // OkHttp would repeat a request that fails on a connection from its pool.
    keys.send("GET", "a").close();
    assertThatThrownBy(() -> keys.askWithRetries(Call.of("POST", "/lost"), Void.class))
        .isInstanceOfSatisfying(
            CommandFailure.class,
            e -> assertThat(e.exitCode()).isEqualTo(CommandFailure.OUTCOME_UNKNOWN));
    assertThat(keysOfWrites).containsExactly("");
  }

  @Test
  void anEmptyAnswerIsNoEmptyCluster() {
    assertThatThrownBy(() -> client("", "").list("", entry -> {}))
        .hasMessageContaining("Check KITTEN_URL");
  }
}
