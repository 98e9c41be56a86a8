package io.kittenfs.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.access.http.Access;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.fixture.GenerousWaits;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.Problem;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import io.kittenfs.http.settings.HttpSettings;
import io.kittenfs.http.settings.ImportState;
import io.kittenfs.model.cluster.NodeIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An S3 client gets the error document of S3 even if its request never reaches the S3 route. */
class ErrorsForS3ClientsTest {
  private static final String SIGNED = "Authorization: AWS4-HMAC-SHA256 Credential=any";

  private static HttpService start(HttpSettings settings) {
    return start(settings, () -> {});
  }

  private static HttpService start(HttpSettings settings, Runnable beforeAnswer) {
    return HttpService.start(
        settings,
        () -> NodeIdentity.ofMaster(Optional.empty()),
        routes ->
            routes
                .openTo(Access.EVERYBODY)
                .serveS3(
                    (exchange, key, body) -> NonBlockingRoute.NEEDS_THREAD,
                    exchange -> {
                      beforeAnswer.run();
                      throw new KittenException(ErrorCode.UNAVAILABLE, "Busy.");
                    }));
  }

  private static void assertS3Error(Reply reply, int status, String code) {
    assertThat(reply.status()).as(reply.text()).isEqualTo(status);
    assertThat(reply.header("Content-Type")).isEqualTo("application/xml");
    assertThat(reply.text())
        .contains(
            "<Error><Code>" + code + "</Code>",
            "<RequestId>" + reply.header("x-amz-request-id") + "<");
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /box/a, Accept: */*, 503, SlowDown",
    "PATCH, /box/a, Accept: */*, 405, MethodNotAllowed",
    "GET, /box/%ff, Accept: */*, 400, InvalidRequest",
    "GET, /box/a?b=%zz, Accept: */*, 400, InvalidRequest",
    "GET, /box/a, X-HTTP-Method-Override: PUT, 400, InvalidRequest"
  })
  void aRefusalOfTheRouter(String method, String target, String field, int status, String code) {
    try (HttpService service = start(LoopbackSettings.anyPort())) {
      assertS3Error(
          new RawClient(service.port()).send(method, target, SIGNED, field), status, code);
    }
  }

  @Test
  void duringAnImport() {
    ImportState running =
        new ImportState() {
          @Override
          public boolean isRunning() {
            return true;
          }

          @Override
          public String progress() {
            return "Importing <a&b>.";
          }
        };
    try (HttpService service = start(LoopbackSettings.anyPort().withImporting(running))) {
      RawClient client = new RawClient(service.port());
      for (Reply reply :
          List.of(
              client.send("GET", "/box/a", SIGNED),
              client.send("GET", "/box/a?X-Amz-Signature=0"),
              client.send("GET", "/s3/box/a"))) {
        assertS3Error(reply, 503, "SlowDown");
        assertThat(reply.text()).contains("Importing &lt;a&amp;b&gt;.");
      }
      assertThat(client.send("HEAD", "/box/a", SIGNED).header("x-minio-error-code"))
          .isEqualTo("SlowDown");
      assertThat(client.send("GET", "/kv/box/a").header("Content-Type"))
          .isEqualTo(Problem.contentType());
    }
  }

  @Test
  void whileTheStoreStops() throws IOException, InterruptedException {
    CompletableFuture<Void> hasBegun = new CompletableFuture<>();
    CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    HttpService service =
        start(
            LoopbackSettings.anyPort()
                .withStopSilence(GenerousWaits.TIMEOUT)
                .withStopTimeout(GenerousWaits.TIMEOUT),
            () -> {
              hasBegun.complete(null);
              mayEnd.join();
            });
    Thread stopping = new Thread(service::close);
    byte[] request =
        ("GET /box/a HTTP/1.1\r\nHost: localhost\r\n" + SIGNED + "\r\n\r\n").getBytes(UTF_8);
    try (Socket late = new Socket(InetAddress.getLoopbackAddress(), service.port());
        Socket running = new Socket(InetAddress.getLoopbackAddress(), service.port())) {
      // Connections are accepted in order, so both are open once the second has a request.
      running.getOutputStream().write(request);
      await().until(hasBegun::isDone);
      stopping.start();
      // The service then waits for that request to end.
      await().until(() -> stopping.getState() == Thread.State.TIMED_WAITING);
      late.getOutputStream().write(request);

      assertThat(late.getInputStream().readAllBytes())
          .asString()
          .containsSubsequence(
              "HTTP/1.1 503", "application/xml", "<Code>SlowDown</Code>", "is stopping");
    } finally {
      mayEnd.complete(null);
      stopping.join();
    }
  }
}
