package io.kittenfs.http.server;

import static io.kittenfs.http.OneConnection.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.http.Exchange;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.OneConnection;
import io.kittenfs.model.Key;
import io.kittenfs.model.cluster.NodeIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Which reads take the short way past Jetty: those whose header fields it has parsed on the same
 * connection. Here, the response names the way.
 */
class GetFastPathTest {

  private static HttpService service;
  private OneConnection connection;

  @BeforeAll
  static void start() {
    service =
        HttpService.start(
            LoopbackSettings.anyPort(),
            () -> NodeIdentity.ofMaster(Optional.empty()),
            routes ->
                routes
                    .getValue(
                        "/kv",
                        (exchange, key, none) -> answer(exchange, "usual"),
                        (exchange, key) -> write(exchange, "usual"))
                    .getValueFromMemory("/kv", GetFastPathTest::read));
  }

  private static boolean read(Exchange exchange, Key key) throws IOException {
    if (key.text().equals("elsewhere")) {
      return false;
    }
    write(exchange, "short");
    return true;
  }

  @AfterAll
  static void stop() {
    service.close();
  }

  @BeforeEach
  void connect() throws IOException {
    connection = new OneConnection(service.port());
  }

  @AfterEach
  void disconnect() throws IOException {
    connection.close();
  }

  private static CompletableFuture<Boolean> answer(Exchange exchange, String way)
      throws IOException {
    write(exchange, way);
    return NonBlockingRoute.ANSWERED;
  }

  private static void write(Exchange exchange, String way) throws IOException {
    exchange.status(200);
    exchange.header("Content-Length", Integer.toString(way.length()));
    exchange.output().write(way.getBytes(StandardCharsets.US_ASCII));
  }

  private String way(String request) throws IOException {
    String response = connection.ask(request);
    assertThat(response).startsWith("HTTP/1.1 200 OK\r\n");
    return response.substring(response.indexOf("\r\n\r\n") + 4);
  }

  @Test
  void theSecondWithTheSameFieldsDoes() throws IOException {
    assertThat(way(get("/kv/a", "Accept: */*"))).isEqualTo("usual");
    assertThat(way(get("/kv/b/c.txt", "Accept: */*"))).isEqualTo("short");
    assertThat(way(get("/kv/a"))).as("other fields").isEqualTo("usual");
    assertThat(way(get("/kv/a"))).isEqualTo("short");
  }

  @Test
  void aValueThatIsElsewhereIsReadTheUsualWay() throws IOException {
    assertThat(way(get("/kv/a"))).isEqualTo("usual");
    assertThat(way(get("/kv/elsewhere"))).isEqualTo("usual");
    assertThat(way(get("/kv/a"))).isEqualTo("short");
  }

  @Test
  void aConnectionThatIsKeptAliveDoes() throws IOException {
    assertThat(way(get("/kv/a", "Connection: Keep-Alive"))).isEqualTo("usual");
    assertThat(way(get("/kv/a", "Connection: Keep-Alive"))).isEqualTo("short");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/kv/a?b=c",
        "/kv/./a",
        "/kv/a/.b",
        "/kv/a%20b",
        "/kv/a;b",
        "/kv/a+b",
        "/kv?key=a"
      })
  void aTargetThatIsNotPlainDoesNot(String target) throws IOException {
    assertThat(way(get("/kv/a"))).isEqualTo("usual");
    assertThat(way(get(target))).isEqualTo("usual");
    assertThat(way(get(target))).isEqualTo("usual");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Range: bytes=0-1",
        "X-Request-Id: same",
        "Content-Length: 0",
        "If-None-Match: \"1\"",
        "Connection: TE",
        "Kitten-Unknown: 1"
      })
  void aFieldThatMayMeanMoreKeepsItFromThat(String field) throws IOException {
    assertThat(way(get("/kv/a", field))).isEqualTo("usual");
    assertThat(way(get("/kv/a", field))).isEqualTo("usual");
  }

  @Test
  void requestsThatArriveTogetherOrInPartsAreAnsweredInOrder() throws IOException {
    assertThat(way(get("/kv/a"))).isEqualTo("usual");
    connection.send(get("/kv/a") + get("/kv/b"));
    assertThat(connection.receive()).endsWith("usual");
    assertThat(connection.receive()).endsWith("usual");
    for (int part = 1; part < get("/kv/a").length(); part += 7) {
      connection.send(get("/kv/a").substring(0, part));
      assertThat(way(get("/kv/a").substring(part))).isIn("usual", "short");
    }
    assertThat(way(get("/kv/a"))).isIn("usual", "short");
    assertThat(way(get("/kv/a"))).isEqualTo("short");
  }

  @Test
  void anInvalidRequestIsRefusedAlsoWhenNothingFollows() throws IOException {
    assertThat(way(get("/kv/a"))).isEqualTo("usual");
    connection.send(get("/kv/%2"));
    connection.end();
    assertThat(connection.receive()).startsWith("HTTP/1.1 400");
  }

  @Test
  void whatFollowsAnUploadIsNoRequest() throws IOException {
    assertThat(way(get("/kv/a"))).isEqualTo("usual");
    String hidden = get("/kv/a");
    String upload =
        "PUT /kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + hidden.length() + "\r\n\r\n";
    connection.send(upload);
    assertThat(connection.ask(hidden)).startsWith("HTTP/1.1 405");
  }
}
