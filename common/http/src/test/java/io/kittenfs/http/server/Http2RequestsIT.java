package io.kittenfs.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.fixture.TestAuthority;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** HTTP/2 requests that end late, or not as they should. */
class Http2RequestsIT {
  private static final int NO_ERROR = 0;
  private static final int PROTOCOL_ERROR = 1;

  /** Long enough for a TLS handshake on a busy machine. */
  private static final Duration IDLE = Duration.ofMillis(1500);

  private final TestAuthority authority = new TestAuthority();
  private final CompletableFuture<Integer> taken = new CompletableFuture<>();
  private final CountDownLatch mayAnswer = new CountDownLatch(1);
  private HttpService service;
  private RawHttp2 client;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    service =
        ImpatientService.start(
            IDLE,
            authority.node(directory),
            routes ->
                routes
                    .putKey("/put", (exchange, key) -> take(exchange))
                    .putKey("/refused", (exchange, key) -> refuse())
                    .deleteKey("/slow", (exchange, key) -> answerLate(exchange)));
    client = new RawHttp2(authority.trusting().sslSocketFactory(), service.port());
  }

  @AfterEach
  void stop() throws IOException {
    mayAnswer.countDown();
    client.close();
    service.close();
  }

  private void take(Exchange exchange) throws IOException {
    try {
      taken.complete(exchange.body().readAllBytes().length);
    } catch (KittenException e) {
      taken.completeExceptionally(e);
      throw e;
    }
  }

  private static void refuse() {
    throw new KittenException(ErrorCode.PRECONDITION_FAILED, "Not this one.");
  }

  private void answerLate(Exchange exchange) throws IOException {
    Uninterruptibles.awaitUninterruptibly(mayAnswer);
    Json.write(exchange, 200, "late");
  }

  /** Otherwise a thread, or the memory for the value, would be lost for good. */
  @ParameterizedTest
  @CsvSource({"10, 5", "10, 20", "100000, 5"})
  void whoReadsABodyOfAnotherLengthThanAnnouncedHearsOfIt(int announced, int sent)
      throws IOException {
    client.request(1, "PUT", "/put/a", false, announced);
    client.body(1, sent, true);

    assertThat(client.await(RawHttp2.RST_STREAM).error()).isEqualTo(PROTOCOL_ERROR);
    assertThat(taken)
        .failsWithin(1, TimeUnit.MINUTES)
        .withThrowableThat()
        .withMessageContaining("broke off before its end");
  }

  @Test
  void anAnnouncedBodyThatIsMissingIsNotTakenForAnEmptyOne() throws IOException {
    client.request(1, "PUT", "/put/a", true, 5);

    assertThat(client.await(RawHttp2.RST_STREAM).error()).isEqualTo(PROTOCOL_ERROR);
    assertThat(taken).isNotDone();
  }

  /** Some clients treat any other code as a failure, and do not show the response. */
  @Test
  void aRefusalBeforeTheEndOfTheBodySaysThatNothingElseWasWrong() throws IOException {
    client.request(1, "PUT", "/refused/a", false, 100_000);

    assertThat(client.await(RawHttp2.HEADERS).stream()).isEqualTo(1);
    assertThat(client.await(RawHttp2.RST_STREAM).error()).isEqualTo(NO_ERROR);
  }

  /** As Go's client does when it reads a body that has already arrived. */
  @Test
  void aClientThatTakesManySmallAnswersKeepsItsConnection() throws IOException {
    mayAnswer.countDown();
    int last = 2 * 1_000 - 1;
    for (int stream = 1; stream <= last; stream += 2) {
      client.request(stream, "DELETE", "/slow/a", true, 0);
      assertThat(client.await(RawHttp2.DATA).stream()).isEqualTo(stream);
      client.allowMore(stream, 4_096);
    }
  }

  @Test
  void whoHasSentEverythingMayWaitLongerThanConnectionsAreKept() throws IOException {
    client.request(1, "DELETE", "/slow/a", true, 0);
    for (int i = 0; i < 2; i++) {
      IdleConnection.awaitItsEnd(service.port());
    }
    mayAnswer.countDown();

    assertThat(client.await(RawHttp2.HEADERS).stream()).isEqualTo(1);
    assertThat(client.await(RawHttp2.DATA).payload()).asString(UTF_8).contains("late");
  }
}
