package io.kittenfs.http.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.fixture.TestAuthority;
import io.kittenfs.http.AsyncExchange;
import io.kittenfs.http.OneConnection;
import io.kittenfs.tls.TlsFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A wait ends when its client leaves, and does no harm to the connection of one that stays. */
class ClientsThatWaitIT {
  private static final String WAIT = OneConnection.get("/wait");
  private static final Duration PATIENT = Duration.ofMinutes(5);

  private final TestAuthority authority = new TestAuthority();
  private final Queue<CompletableFuture<Void>> waits = new ConcurrentLinkedQueue<>();
  @TempDir private Path directory;
  private HttpService service;

  private void start(Duration idle, TlsFiles tls) {
    service = ImpatientService.start(idle, tls, routes -> routes.getAsync("/wait", this::hold));
  }

  @AfterEach
  void stop() {
    service.close();
  }

  private CompletableFuture<?> hold(AsyncExchange exchange) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    exchange.beginWait(() -> over.complete(null));
    waits.add(over);
    return over;
  }

  private CompletableFuture<Void> nextWait() {
    return await().pollDelay(Duration.ZERO).until(waits::poll, Objects::nonNull);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClosedConnectionEndsItsWait(boolean hasTls) throws IOException {
    start(PATIENT, hasTls ? authority.node(directory) : TlsFiles.NONE);
    CompletableFuture<Void> second;
    try (Socket client =
        hasTls
            ? authority.trusting().sslSocketFactory().createSocket("localhost", service.port())
            : new Socket(InetAddress.getLoopbackAddress(), service.port())) {
      client.getOutputStream().write((WAIT + WAIT).getBytes(US_ASCII));
      assertThat(nextWait().complete(null)).isTrue();
      second = nextWait();
      assertThat(second).isNotDone();
    }
    await().until(second::isDone);
  }

  @Test
  void theNextRequestEndsAWaitAndArrivesWhole() throws IOException {
    start(PATIENT, TlsFiles.NONE);
    try (OneConnection client = new OneConnection(service.port())) {
      client.send(WAIT);
      CompletableFuture<Void> first = nextWait();
      assertThat(client.ask(WAIT)).startsWith("HTTP/1.1 200");
      assertThat(first).isDone();
      assertThat(nextWait().complete(null)).isTrue();
      assertThat(client.receive()).startsWith("HTTP/1.1 200");
    }
  }

  @Test
  void theIdleTimeoutBeginsAgainWithTheAnswer() throws IOException {
    start(Duration.ofSeconds(1), TlsFiles.NONE);
    try (OneConnection client = new OneConnection(service.port())) {
      client.send(WAIT);
      CompletableFuture<Void> wait = nextWait();
      try (OneConnection idle = new OneConnection(service.port())) {
        assertThat(idle.receive()).isEqualTo("(end)");
      }
      assertThat(wait.complete(null)).isTrue();
      assertThat(client.receive()).startsWith("HTTP/1.1 200");
      assertThat(client.receive()).isEqualTo("(end)");
    }
  }
}
