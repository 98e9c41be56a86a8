package io.kittenfs.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every kind of write with an Idempotency-Key happens once, at its owner and through another node.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RepeatedChangesTest {
  private static final String ONCE = "Idempotency-Key: a";

  private TwoWorkers workers;
  private RawClient owner;
  private RawClient other;

  @BeforeAll
  void start(@TempDir Path directory) {
    workers = new TwoWorkers(directory);
    owner = workers.first.client();
    other = workers.second.client();
  }

  @AfterAll
  void stop() {
    workers.close();
  }

  private void put(String key, String value) {
    assertThat(owner.sendText("PUT", "/kv/" + key, value).status()).isBetween(200, 201);
  }

  @ParameterizedTest
  @CsvSource({
    "1, DELETE, /kv/%s",
    "2, DELETE, /kv/%s?forever",
    "3, PATCH, /kv/%s?ttl=1h",
    "4, POST, /kv:undo?key=%s"
  })
  void aLaterValueStays(int number, String method, String pattern) {
    String key = TwoWorkers.keyOfFirst(number);
    String target = pattern.formatted(key);
    put(key, "first");
    put(key, "second");
    Reply first = other.send(method, target, ONCE);
    assertThat(first.status()).isLessThan(300);
    put(key, "later");

    for (RawClient node : List.of(owner, other)) {
      Reply again = node.send(method, target, ONCE);
      assertThat(again.status()).isEqualTo(first.status());
      assertThat(again.text()).isEqualTo(first.text());
      assertThat(node.send(method, target, ONCE, "If-Match: *").status()).isEqualTo(422);
    }
    Reply value = owner.send("GET", "/kv/" + key);
    assertThat(value.text()).isEqualTo("later");
    assertThat(value.header("Expires")).isNull();
  }

  @Test
  void aCopyGetsItsAnswerWhateverBecameOfItsSource() {
    String[] fields = {ONCE, "Kitten-Copy-From: source", "If-None-Match: *"};
    assertThat(other.send("PUT", "/kv/copy", fields).status()).isEqualTo(404);
    put("source", "first");
    Reply first = other.send("PUT", "/kv/copy", fields);
    assertThat(first.status()).isEqualTo(201);

    put("source", "second");
    assertThat(owner.send("PUT", "/kv/copy", fields).text()).isEqualTo(first.text());
    owner.send("DELETE", "/kv/source");
    assertThat(owner.send("PUT", "/kv/copy", fields).text()).isEqualTo(first.text());
    assertThat(owner.send("PUT", "/kv/copy", ONCE, "Kitten-Copy-From: copy").status())
        .isEqualTo(422);
    assertThat(owner.send("GET", "/kv/copy").text()).isEqualTo("first");
  }

  @Test
  void aDeletionByPrefixSparesALaterValue() {
    put("folder/a", "first");
    assertThat(other.send("DELETE", "/kv?prefix=folder/", ONCE).status()).isEqualTo(200);
    put("folder/a", "later");

    assertThat(other.send("DELETE", "/kv?prefix=folder/", ONCE).status()).isEqualTo(200);
    assertThat(owner.send("GET", "/kv/folder/a").text()).isEqualTo("later");
  }

  @Test
  void eachLineOfABatchHappensOnce() {
    String lines =
        """
        {"put": "line", "value": "1", "if_none_match": "*"}
        {"put": "line", "value": "2"}
        """;
    String first = other.sendText("POST", "/kv:batch", lines, ONCE).text();

    assertThat(first).contains("\"status\":201", "\"status\":200");
    assertThat(owner.sendText("POST", "/kv:batch", lines, ONCE).text()).isEqualTo(first);
  }
}
