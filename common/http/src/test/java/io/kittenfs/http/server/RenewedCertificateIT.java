package io.kittenfs.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.fixture.LogOutput;
import io.kittenfs.fixture.TestAuthority;
import io.kittenfs.http.Json;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import okhttp3.ConnectionPool;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.tls.HandshakeCertificates;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running node uses a new certificate without failing any request. */
class RenewedCertificateIT {
  private static final int CLIENTS = 4;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  @TempDir private Path directory;
  private final TestAuthority authority = new TestAuthority();
  private TlsFiles.Identity files;
  private HttpService service;
  private OkHttpClient client;

  @BeforeEach
  void start() {
    files = authority.issue(directory, "127.0.0.1");
    service =
        HttpService.start(
            LoopbackSettings.anyPort()
                .withTls(new TlsFiles(Optional.of(files), Optional.empty(), POLL_INTERVAL)),
            () -> NodeIdentity.ofMaster(Optional.empty()),
            routes -> routes.get("/", exchange -> Json.write(exchange, 200, "here")));
    HandshakeCertificates trusting = authority.trusting();
    client =
        new OkHttpClient.Builder()
            .sslSocketFactory(trusting.sslSocketFactory(), trusting.trustManager())
            .retryOnConnectionFailure(false)
            // Each request begins with a handshake.
            .connectionPool(new ConnectionPool(0, 1, TimeUnit.NANOSECONDS))
            .build();
  }

  @AfterEach
  void stop() {
    service.close();
  }

  /** The certificate that a request received. */
  private Certificate ask() throws IOException {
    Request request = new Request.Builder().url(service.url() + "/").build();
    try (Response answer = client.newCall(request).execute()) {
      assertThat(answer.code()).isEqualTo(200);
      return answer.handshake().peerCertificates().get(0);
    }
  }

  private void askUntil(AtomicBoolean end) {
    try {
      while (!end.get()) {
        var _ = ask();
      }
    } catch (IOException e) {
      throw new AssertionError("A request failed.", e);
    }
  }

  @Test
  void noRequestFailsMeanwhile() throws Exception {
    AtomicBoolean end = new AtomicBoolean();
    List<CompletableFuture<Void>> clients =
        IntStream.range(0, CLIENTS)
            .mapToObj(i -> CompletableFuture.runAsync(() -> askUntil(end)))
            .toList();
    try {
      for (int i = 0; i < 3; i++) {
        Certificate before = ask();
        authority.issue(directory, "127.0.0.1");
        await("the next certificate").until(() -> !ask().equals(before));
      }
    } finally {
      end.set(true);
    }
    assertThat(clients).allSatisfy(CompletableFuture::join);
  }

  @Test
  void filesOfNoUseAreLoggedAndTheLastGoodOnesStay() throws IOException {
    Certificate before = ask();
    try (LogOutput log = new LogOutput()) {
      // Its own key is never next to it, or both would be used.
      TlsFiles.Identity next = authority.issue(directory.resolve("next"), "127.0.0.1");
      Files.writeString(files.certificate(), Files.readString(next.certificate()));
      log.await("the key does not belong to the certificate");
      assertThat(ask()).isEqualTo(before);
      Files.writeString(files.certificate(), "no PEM at all");
      log.await("(Received an unsupported certificate type)");
      assertThat(ask()).isEqualTo(before);

      authority.issue(directory, "127.0.0.1");
      log.await("new connections use the new content");
      assertThat(ask()).isNotEqualTo(before);
    }
  }
}
