package io.kittenfs.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client can store a body as it is, with any type and with its own times. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RawValueWithTimesTest {
  private static final String MODIFIED = "2001-02-03T04:05:06.789Z";
  private static final String EXPIRES = "2101-02-03T04:05:06.789Z";

  private TwoWorkers workers;
  private RawClient client;

  @BeforeAll
  void start(@TempDir Path directory) {
    workers = new TwoWorkers(directory);
    client = workers.first.client();
  }

  @AfterAll
  void stop() {
    workers.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"multipart/form-data", "application/x-www-form-urlencoded"})
  void atTheOwnerAndThroughAnotherNode(String type) {
    for (String key : List.of(TwoWorkers.keyOfFirst(1), TwoWorkers.keyOfSecond(1))) {
      Reply stored =
          client.sendText(
              "PUT",
              "/kv/" + key + "?modified_at=" + MODIFIED + "&expires_at=" + EXPIRES,
              "value=a+b",
              "Kitten-Body: raw",
              "Content-Type: " + type);

      assertThat(stored.json().path("modified_at").asText()).isEqualTo(MODIFIED);
      assertThat(stored.json().path("expires_at").asText()).isEqualTo(EXPIRES);
      Reply read = client.send("GET", "/kv/" + key);
      assertThat(read.text()).isEqualTo("value=a+b");
      assertThat(read.header("Content-Type")).isEqualTo(type);
      assertThat(read.header("Last-Modified")).isEqualTo("Sat, 03 Feb 2001 04:05:06 GMT");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "modified_at=yesterday, raw, 400",
    "modified_at=1969-01-01T00:00:00Z, raw, 400",
    "ttl=1h&expires_at=" + EXPIRES + ", raw, 400",
    "expires_at=" + MODIFIED + ", raw, 410",
    "ttl=1h, form, 400"
  })
  void anythingElseStoresNothing(String query, String body, int status) {
    for (String key : List.of(TwoWorkers.keyOfFirst(2), TwoWorkers.keyOfSecond(2))) {
      assertThat(
              client
                  .sendText("PUT", "/kv/" + key + "?" + query, "x", "Kitten-Body: " + body)
                  .status())
          .isEqualTo(status);
      assertThat(client.send("GET", "/kv/" + key).status()).isEqualTo(404);
    }
  }
}
