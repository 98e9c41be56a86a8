package io.kittenfs.e2e.cluster;

import static io.kittenfs.access.http.GuardedRoutes.bearer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.kittenfs.e2e.dev.DevCluster;
import io.kittenfs.e2e.dev.DevNode;
import io.kittenfs.e2e.dev.SharedCluster;
import io.kittenfs.fixture.LogOutput;
import io.kittenfs.http.Reply;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Any node can sign a URL for one key, and every node accepts it, wherever the key is stored. */
class SignedUrlsOfAClusterTest {

  @RegisterExtension static final SharedCluster GUARDED = SharedCluster.guarded();
  @RegisterExtension static final SharedCluster OPEN = SharedCluster.withOneCopy();

  private static JsonNode token(DevCluster cluster) {
    JsonNode made =
        cluster
            .master()
            .send(
                "POST",
                "/tokens",
                "{\"name\":\"me\",\"rights\":[\"read\",\"write\"],\"prefixes\":[\"photos/\"]}")
            .json();
    String token = bearer(made.path("token").asText());
    for (DevNode node : cluster.nodes()) {
      await().until(() -> node.client().send("GET", "/map", token).status() == 200);
    }
    return made;
  }

  private static Reply sign(DevNode node, String method, String key, String... headers) {
    String wanted =
        JsonNodeFactory.instance
            .objectNode()
            .put("method", method)
            .put("key", key)
            .put("ttl", "1h")
            .toString();
    return node.client().sendText("POST", "/kv:sign", wanted, headers);
  }

  private static String url(DevNode node, String method, String key, String token) {
    Reply signed = sign(node, method, key, bearer(token));
    assertThat(signed.status()).as(signed.text()).isEqualTo(200);
    assertThat(Instant.parse(signed.json().path("expires_at").asText()))
        .isBetween(Instant.now().plusSeconds(3500), Instant.now().plusSeconds(3602));
    return signed.json().path("url").asText();
  }

  @Test
  void openOneKeyOnEveryNode() {
    DevCluster cluster = GUARDED.get();
    try (LogOutput log = new LogOutput()) {
      JsonNode made = token(cluster);
      String token = made.path("token").asText();
      int number = 0;
      String last = "";
      for (DevNode signing : cluster.nodes()) {
        String key = "photos/100% größe & ?#+/" + number++;
        String put = url(signing, "PUT", key, token);
        String get = url(signing, "GET", key, token);
        for (DevNode asked : cluster.nodes()) {
          assertThat(asked.client().sendText("PUT", put, "cat").status()).isIn(200, 201);
          assertThat(asked.client().send("GET", get).text()).isEqualTo("cat");
          assertThat(asked.client().send("HEAD", get).status()).isEqualTo(200);
          assertThat(asked.client().send("DELETE", get).status()).isEqualTo(403);
          assertThat(asked.client().send("GET", get.replace("/" + (number - 1), "/9")).status())
              .isEqualTo(403);
        }
        last = get;
      }

      cluster.master().send("DELETE", "/tokens/" + made.path("id").asText());
      for (DevNode node : cluster.nodes()) {
        String url = last;
        await().until(() -> node.client().send("GET", url).status() == 403);
      }
      assertThat(log.text()).doesNotContain(last.substring(last.length() - 64));
    }
  }

  @Test
  void areForThoseWhoHaveATokenForTheKey() {
    DevCluster cluster = GUARDED.get();
    String token = token(cluster).path("token").asText();
    for (DevNode node : cluster.nodes()) {
      assertThat(sign(node, "GET", "private", bearer(token)).status()).isEqualTo(403);
      assertThat(sign(node, "GET", "photos/1").status()).isEqualTo(401);
      for (String method : new String[] {"POST", null}) {
        assertThat(sign(node, method, "photos/1", bearer(token)).status()).isEqualTo(400);
      }
      // The cluster secret cannot sign.
      Reply bySecret =
          node.send("POST", "/kv:sign", "{\"key\":\"a\",\"method\":\"GET\",\"ttl\":\"1h\"}");
      assertThat(bySecret.status()).isEqualTo(400);
      assertThat(bySecret.detail()).contains("POST /tokens");
    }
    // Clients would change the dots in a path.
    String dots = url(cluster.master(), "PUT", "photos/../a\0b", token);
    assertThat(dots).startsWith("/kv?key=photos%2F..%2Fa%00b&");
    assertThat(cluster.worker(0).client().sendText("PUT", dots, "cat").status()).isEqualTo(201);
  }

  @Test
  void showNoPageWithOtherKeys() {
    DevCluster cluster = GUARDED.get();
    String token = token(cluster).path("token").asText();
    cluster.master().send("PUT", "/kv/photos/private", "cat");
    for (DevNode node : cluster.nodes()) {
      String url = url(node, "GET", "photos/", token);
      Reply reply = node.client().send("GET", url, "Accept: text/html");
      assertThat(reply.status()).as(reply.text()).isEqualTo(404);
    }
  }

  @Test
  void meanNothingWhereEverybodyMayDoEverything() {
    DevCluster cluster = OPEN.get();
    String url = "/kv/a?token=a&until=b&signature=c";
    for (DevNode node : cluster.nodes()) {
      assertThat(node.client().sendText("PUT", url, "cat").status()).isIn(200, 201);
      assertThat(node.client().send("GET", url).text()).isEqualTo("cat");
      assertThat(sign(node, "GET", "a").status()).isEqualTo(409);
      node.client().sendText("PUT", "/kv/site/index.html", "page");
      assertThat(node.client().send("GET", "/kv/site/?token=a", "Accept: text/html").text())
          .isEqualTo("page");
    }
  }
}
