package io.kittenfs.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.http.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every node can change the time to live of a cluster key. */
class TouchedKeysTest extends OnSharedWorkers {
  private static final List<String> KEYS =
      List.of(TwoWorkers.keyOfFirst(0), TwoWorkers.keyOfSecond(0));

  private Reply patch(String key, String query, String... headers) {
    return client.send("PATCH", "/kv/" + key + query, headers);
  }

  @ParameterizedTest
  @CsvSource({"90, PT90S", "500ms, PT0.5S", "10m, PT10M", "2h, PT2H", "7d, P7D", "3650d, P3650D"})
  void timesHaveUnits(String ttl, Duration meant) {
    for (String key : KEYS) {
      Reply stored = client.sendText("PUT", "/kv/" + key + "?ttl=" + ttl, "x");
      assertThat(stored.status()).as(stored.text()).isEqualTo(201);
      assertThat(timeToLive(stored)).isEqualTo(meant);
      assertThat(client.sendText("PUT", "/put/" + key + "?ttl=" + ttl, "x").status())
          .isEqualTo(201);
    }
  }

  private static Duration timeToLive(Reply stored) {
    return Duration.between(
        Instant.parse(stored.json().path("modified_at").asText()),
        Instant.parse(stored.json().path("expires_at").asText()));
  }

  @Test
  void theTimeIsChangedAndRemovedWithoutTheBody() {
    for (String key : KEYS) {
      String etag = client.sendText("PUT", "/kv/" + key + "?ttl=1m", "x").header("ETag");
      Reply longer = patch(key, "?ttl=2h", "If-Match: " + etag);
      assertThat(longer.status()).isEqualTo(200);
      assertThat(longer.header("ETag")).isEqualTo(etag);
      assertThat(timeToLive(longer)).isBetween(Duration.ofHours(2), Duration.ofMinutes(125));
      assertThat(patch(key, "?ttl=0").json().has("expires_at")).isFalse();
      Reply got = workers.second.get("/kv/" + key);
      assertThat(got.text()).isEqualTo("x");
      assertThat(got.header("Expires")).isNull();
    }
  }

  @Test
  void whatMakesNoSenseIsRefused() {
    for (String key : KEYS) {
      assertThat(patch(key, "?ttl=1h").status()).isEqualTo(404);
      client.sendText("PUT", "/kv/" + key, "x");
      assertThat(patch(key, "?ttl=1h", "If-Match: \"1\"").status()).isEqualTo(412);
      assertThat(patch(key, "?ttl=1h", "If-None-Match: *").status()).isEqualTo(400);
      Reply withBody = client.sendText("PATCH", "/kv/" + key + "?ttl=1h", "x");
      assertThat(withBody.status()).isEqualTo(400);
      assertThat(client.send("GET", "/kv/" + key).header("Expires")).isNull();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "?ttl=", "?ttl=-1", "?ttl=1mo", "?ttl=3651d", "?ttl=1h&ttl=2h"})
  void aTimeThatMakesNoSenseIsRefused(String query) {
    Reply refused = patch(KEYS.get(1), query);
    assertThat(refused.status()).isEqualTo(400);
    assertThat(refused.detail()).contains("?ttl=");
  }
}
