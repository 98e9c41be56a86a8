package io.kittenfs.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.kittenfs.client.routed.TestClients;
import io.kittenfs.model.NodeAddress;
import io.kittenfs.model.NodeUrl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shortcut to other nodes returns whole small values, and leaves all else to the usual way. */
class SmallReadsTest {
  private static final UUID CLUSTER = UUID.randomUUID();
  private static final UUID WORKER = UUID.randomUUID();
  private static final String OK = "HTTP/1.1 200 OK\r\nKitten-Cluster: any\r\n";
  private static final String MEOW = OK + "ETag: \"1\"\r\nContent-Length: 4\r\n\r\nmeow";

  private final NodeClient client = TestClients.of(() -> Optional.of(CLUSTER));
  private ServerSocket server;
  private Socket owner;
  private String request;

  @BeforeEach
  void listen() throws IOException {
    server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
    owner.close();
  }

  private CompletableFuture<Optional<SmallValue>> read() {
    NodeUrl url = new NodeUrl("127.0.0.1", server.getLocalPort());
    return client
        .http()
        .readSmall(
            new NodeAddress(url, Optional.of(WORKER)), Target.of("/local/kv").with("key", "a b"));
  }

  /** Reads until a request has reached the owner. */
  private CompletableFuture<Optional<SmallValue>> asked() throws IOException {
    CompletableFuture<Optional<SmallValue>> value =
        Awaitility.await().until(this::read, Predicate.not(CompletableFuture::isDone));
    if (owner != null) {
      owner.close();
    }
    owner = server.accept();
    request = head();
    return value;
  }

  private String head() throws IOException {
    StringBuilder head = new StringBuilder();
    for (int next = 0;
        head.indexOf("\r\n\r\n") < 0 && (next = owner.getInputStream().read()) >= 0; ) {
      head.append((char) next);
    }
    return head.toString();
  }

  private void send(String bytes) throws IOException {
    owner.getOutputStream().write(bytes.getBytes(ISO_8859_1));
  }

  @Test
  void aValueArrivesWithItsFieldsAlsoInParts() throws IOException {
    Optional<SmallValue> value = Optional.empty();
    // A busy machine may exceed the patience of the shortcut.
    for (int attempt = 0; value.isEmpty() && attempt < 20; attempt++) {
      CompletableFuture<Optional<SmallValue>> asked = asked();
      owner.setTcpNoDelay(true);
      try {
        for (String part : Splitter.fixedLength(3).split(MEOW)) {
          send(part);
        }
      } catch (IOException closed) {
        // Tried again.
      }
      value = asked.join();
    }

    assertThat(ISO_8859_1.decode(value.orElseThrow().body()).toString()).isEqualTo("meow");
    assertThat(value.orElseThrow().fields().get("ETag")).isEqualTo("\"1\"");
    assertThat(request.lines())
        .containsExactly(
            "GET /local/kv?key=a%20b HTTP/1.1",
            "Host: 127.0.0.1:" + server.getLocalPort(),
            "Kitten-Cluster: " + CLUSTER,
            "Kitten-Worker: " + WORKER,
            "");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "meow\r\n\r\n",
        "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nmeow",
        "HTTP/1.1 421 Misdirected\r\nKitten-Cluster: any\r\nContent-Length: 2\r\n\r\n{}",
        OK + "Transfer-Encoding: chunked\r\n\r\n4\r\nmeow\r\n0\r\n\r\n",
        OK + "Content-Length: 5\r\n\r\nmeow",
        MEOW + MEOW
      })
  void anythingElseIsNoValueAndEndsTheConnection(String response) throws IOException {
    CompletableFuture<Optional<SmallValue>> value = asked();
    send(response);

    assertThat(value.join()).isEmpty();
    assertThat(owner.getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void aLargeValueIsNotTaken() throws IOException {
    CompletableFuture<Optional<SmallValue>> value = asked();
    int length = SmallValue.LONGEST + 1;
    send(OK + "Content-Length: " + length + "\r\n\r\n" + "x".repeat(length));

    assertThat(value.join()).isEmpty();
  }

  @Test
  void anOwnerThatHangsUpGivesNoValue() throws IOException {
    CompletableFuture<Optional<SmallValue>> value = asked();
    owner.close();

    assertThat(value.join()).isEmpty();
  }
}
