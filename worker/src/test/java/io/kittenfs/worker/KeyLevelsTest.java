package io.kittenfs.worker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Streams;
import io.kittenfs.http.Reply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Browsers and programs can list cluster keys level by level, like directories. */
class KeyLevelsTest extends OnSharedWorkers {
  private static final String[] KEYS = {
    "photos/2025/a", "photos/2026/b", "photos/2026/c", "photos/cat.jpg", "photos/", "photos2", "z"
  };
  private static final String HTML = "Accept: text/html,application/xhtml+xml,*/*;q=0.8";

  /** HttpURLConnection sends this header for programs that set none. */
  @Test
  void aJavaProgramIsNoBrowser() {
    put("a/b");
    String accept = "Accept: text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2";
    assertThat(client.send("GET", "/kv", accept).json().path("keys")).hasSize(1);
    assertThat(client.send("GET", "/kv/a/", accept).status()).isEqualTo(404);
  }

  private void put(String... keys) {
    for (String key : keys) {
      assertThat(client.sendText("PUT", "/kv/" + key, "x").status()).isLessThan(300);
    }
  }

  private static List<String> texts(JsonNode array) {
    return Streams.stream(array).map(JsonNode::asText).toList();
  }

  @Test
  void aDelimiterGivesOneLevel() {
    put(KEYS);
    for (TestWorker worker : List.of(workers.first, workers.second)) {
      JsonNode page = worker.get("/kv?prefix=photos/&delimiter=/").json();
      assertThat(texts(page.path("prefixes"))).containsExactly("photos/2025/", "photos/2026/");
      assertThat(page.path("keys").findValuesAsText("key"))
          .containsExactly("photos/", "photos/cat.jpg");
      assertThat(page.path("next").isNull()).isTrue();
      assertThat(worker.get("/kv?delimiter=").json().has("prefixes")).isFalse();
    }
    Reply lines =
        client.send("GET", "/kv?delimiter=/&prefix=photos/2", "Accept: application/x-ndjson");
    assertThat(lines.text())
        .isEqualTo("{\"prefix\":\"photos/2025/\"}\n{\"prefix\":\"photos/2026/\"}\n");
  }

  @Test
  void aCursorGoesOnOverKeysAndPrefixes() {
    put(KEYS);
    List<String> all = new ArrayList<>();
    String after = "";
    do {
      JsonNode page = client.send("GET", "/kv?delimiter=/&limit=1&after=" + after).json();
      all.addAll(texts(page.path("prefixes")));
      all.addAll(page.path("keys").findValuesAsText("key"));
      after = page.path("next").asText("");
    } while (!after.isEmpty());
    assertThat(all).containsExactly("photos/", "photos2", "z");
  }

  @Test
  void aPageListsALevelForPeople() {
    put("a/b%20c/1", "a/%3Ci%3E", "a//x", "a/%3Fq", "a/1+1");
    assertThat(client.sendText("PUT", "/kv?key=a/..", "x").status()).isEqualTo(201);
    for (TestWorker worker : List.of(workers.first, workers.second)) {
      Reply page = worker.client().send("GET", "/kv/a/", HTML);
      assertThat(page.header("Content-Type")).isEqualTo("text/html; charset=utf-8");
      assertThat(page.text())
          .contains("<a href=\"../\">All keys</a> / <bdi>a/</bdi></h1>")
          .contains("<a href=\"./b%20c/\">b c/</a>")
          .contains("<a href=\"./%3Ci%3E\">&lt;i&gt;</a>")
          .contains("<a href=\".//\">/</a>")
          .contains("<a href=\"./%3Fq\">?q</a>")
          .contains("<a href=\"./1+1\">1+1</a>")
          .contains("<a href=\"../../kv?key=a%2F..\">..</a>")
          .doesNotContain("<i>");
      assertThat(worker.client().send("GET", "/kv/a//", HTML).text()).contains("./x\"");
    }
    assertThat(client.send("HEAD", "/kv/a/", HTML).status()).isEqualTo(200);
  }

  @Test
  void theWayBeginsAtTheRoot() {
    assertThat(client.send("GET", "/kv/", HTML).text()).contains("There are no keys yet.");
    put("a/b/c");
    Reply moved = client.send("GET", "/kv", HTML);
    assertThat(moved.status()).isEqualTo(302);
    assertThat(moved.header("Location")).isEqualTo("kv/");
    assertThat(client.send("GET", "/kv/", HTML).text()).contains("<a href=\"./a/\">a/</a>");
    assertThat(client.send("GET", "/kv/a/b/", HTML).text())
        .contains("<a href=\"../../\">All keys</a> / <a href=\"../\">a/</a><bdi>b/</bdi></h1>");
  }

  @Test
  void aValueIsNeverHiddenByAPage() {
    put("a/", "a/b", "site/x");
    assertThat(client.send("GET", "/kv/a/", HTML).text()).isEqualTo("x");
    client.sendText("PUT", "/kv/site/index.html", "<p>Welcome");
    for (TestWorker worker : List.of(workers.first, workers.second)) {
      Reply index = worker.client().send("GET", "/kv/site/", HTML);
      assertThat(index.text()).isEqualTo("<p>Welcome");
      assertThat(index.header("Content-Type")).isEqualTo("text/html; charset=utf-8");
      assertThat(index.header("Vary")).isEqualTo("Accept");
    }
  }

  @Test
  void whoDoesNotAskForAPageHearsThatThereIsNoValue() {
    put("a/b");
    for (String accept : List.of("Accept: */*", "Accept: application/json", "A: b")) {
      assertThat(client.send("GET", "/kv/a/", accept).status()).isEqualTo(404);
      assertThat(client.send("GET", "/kv", accept).json().has("keys")).isTrue();
    }
    assertThat(client.send("GET", "/kv/none/", HTML).status()).isEqualTo(404);
  }
}
