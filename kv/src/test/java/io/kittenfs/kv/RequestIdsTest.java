package io.kittenfs.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.LogOutput;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import io.kittenfs.store.keys.BodyRules;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A request has one id: in its response, in a problem, and in the log. */
class RequestIdsTest {
  @TempDir private Path directory;
  private TestNode node;
  private RawClient client;

  @BeforeEach
  void start() {
    node =
        TestNode.start(
            directory,
            BodyRules.withImports(1000, Optional.empty()).withoutImports(),
            routes ->
                routes.get(
                    "/defects/{name}",
                    exchange -> {
                      throw new IllegalStateException("a defect");
                    }));
    client = node.client();
    client.sendText("PUT", "/put/a", "x");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static String idIn(Reply problem) {
    return problem.json().path("request_id").asText();
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /get/a, 200",
    "GET, /get/none, 404",
    "POST, /get/a, 405",
    "GET, /defects/one, 500",
    "POST, /defects/one, 405",
    "GET, /none, 404",
    "GET, /get/%FF, 400"
  })
  void whatTheClientGivesIsInEveryAnswer(String method, String path, int status) {
    Reply reply = client.send(method, path, "X-Request-Id: order-66/~");
    assertThat(reply.status()).isEqualTo(status);
    assertThat(reply.header("X-Request-Id")).isEqualTo("order-66/~");
    if (status != 200) {
      assertThat(idIn(reply)).isEqualTo("order-66/~");
    }
  }

  @Test
  void withoutOneOnlyAProblemHasAnId() {
    assertThat(client.send("GET", "/get/a").header("X-Request-Id")).isNull();
    Reply missing = client.send("GET", "/get/none");
    assertThat(missing.header("X-Request-Id")).isNull();
    assertThat(idIn(missing)).matches("[0-9a-z]{10}");
    assertThat(idIn(client.send("GET", "/get/none"))).isNotEqualTo(idIn(missing));
    assertThat(idIn(client.send("GET", "/none"))).matches("[0-9a-z]{10}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "two words",
        "\u00c3\u00a9",
        "12345678901234567890123456789012345678901234567890123456789012345",
        ""
      })
  void oneThatCouldBeMistakenIsReplaced(String given) {
    try (LogOutput log = new LogOutput()) {
      Reply failed = client.send("GET", "/defects/one", "X-Request-Id: " + given);
      assertThat(idIn(failed)).matches("[0-9a-z]{10}").isEqualTo(failed.header("X-Request-Id"));
      log.await("GET /defects/one (request " + idIn(failed) + ") failed");
      assertThat(given.isEmpty() || !log.text().contains(given)).isTrue();
    }
  }

  @Test
  void theLogNamesTheRequestAndNothingThatLooksLikeAnotherLine() {
    try (LogOutput log = new LogOutput()) {
      // U+0085 is the end of a line for some, and begins a command for some terminals.
      client.send("GET", "/defects/one\u00c2\u0085ERROR", "X-Request-Id: mine");
      log.await("(request mine) failed");
      assertThat(log.text()).doesNotContain("\u0085");
    }
  }
}
