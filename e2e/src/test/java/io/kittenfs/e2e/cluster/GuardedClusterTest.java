package io.kittenfs.e2e.cluster;

import static io.kittenfs.access.http.GuardedRoutes.bearer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.access.Credential.Right;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.e2e.dev.DevCluster;
import io.kittenfs.e2e.dev.DevNode;
import io.kittenfs.e2e.dev.SharedCluster;
import io.kittenfs.http.Reply;
import io.kittenfs.model.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** In a cluster with a secret, nodes authenticate with the secret, and clients with tokens. */
class GuardedClusterTest {
  @RegisterExtension static final SharedCluster GUARDED = SharedCluster.guarded();

  @TempDir private Path directory;

  private static Reply create(DevCluster cluster, String wanted) {
    Reply reply = cluster.master().send("POST", "/tokens", wanted);
    assertThat(reply.status()).as(reply.text()).isEqualTo(201);
    return reply;
  }

  private static String token(DevCluster cluster, String wanted) {
    return create(cluster, wanted).json().path("token").asText();
  }

  private static int get(DevNode node, String path, String token) {
    return node.client().send("GET", path, bearer(token)).status();
  }

  @Test
  void aTokenCountsOnEveryNodeWhereverTheKeyIs() {
    try (DevCluster cluster = DevCluster.startGuarded(directory, 2)) {
      String token =
          token(
              cluster,
              "{\"name\":\"ci\",\"rights\":[\"read\",\"write\"],\"prefixes\":[\"photos/\"]}");

      for (int i = 0; i < 12; i++) {
        String path = "/kv/photos/" + i;
        for (DevNode node : cluster.nodes()) {
          assertThat(node.client().sendText("PUT", path, "cat", bearer(token)).status())
              .isIn(200, 201);
          assertThat(get(node, path, token)).isEqualTo(200);
          assertThat(node.client().send("GET", path).status()).isEqualTo(401);
          assertThat(get(node, "/kv/private/" + i, token)).isEqualTo(403);
        }
      }
      assertThat(get(cluster.worker(0), "/kv?prefix=photos/", token)).isEqualTo(200);

      // Slots can move, because the nodes trust each other.
      cluster.addWorker();
      cluster.awaitSpread(3);
      assertThat(get(cluster.worker(2), "/kv/photos/1", token)).isEqualTo(200);
    }
  }

  /** A hash can stand for any key, so prefixes must not be compared with the hash itself. */
  @Test
  void aTokenForSomeKeysDeletesNoOtherByItsHash() {
    DevCluster cluster = GUARDED.get();
    String hash = Key.of("private").hash().toString();
    String path = "/delete/" + hash;
    String some =
        GuardedRoutes.storeEarlierToken(
            cluster.master().client(), List.of(Right.WRITE), List.of(hash.substring(0, 2)));
    String all = token(cluster, "{\"name\":\"all\",\"rights\":[\"write\"]}");
    assertThat(cluster.worker(0).send("PUT", "/put/private", "cat").status()).isEqualTo(201);

    assertThat(cluster.master().client().send("DELETE", path, bearer(some)).status())
        .isEqualTo(404);
    assertThat(cluster.worker(0).send("GET", "/get/private").text()).isEqualTo("cat");
    assertThat(cluster.master().client().send("DELETE", path, bearer(all)).status()).isEqualTo(200);
  }

  @Test
  void aMasterThatLostItsDiskLearnsTheTokensAgain() throws IOException {
    try (DevCluster cluster = DevCluster.startGuarded(directory, 2)) {
      String kept = token(cluster, "{\"name\":\"kept\",\"rights\":[\"read\"]}");
      Reply made = create(cluster, "{\"name\":\"gone\",\"rights\":[\"read\"]}");
      String gone = made.json().path("token").asText();
      await().until(() -> get(cluster.worker(1), "/map", gone) == 200);
      cluster.worker(1).stop();
      String id = made.json().path("id").asText();
      assertThat(cluster.master().send("DELETE", "/tokens/" + id).status()).isEqualTo(204);
      await().until(() -> get(cluster.worker(0), "/map", gone) == 401);

      cluster.master().stop();
      MoreFiles.deleteRecursively(
          directory.resolve("master"), RecursiveDeleteOption.ALLOW_INSECURE);
      cluster.master().start();
      // This worker last heard of the tokens before the deletion.
      cluster.worker(1).start();

      for (DevNode node : cluster.nodes()) {
        await().until(() -> get(node, "/map", kept) == 200);
        await().until(() -> get(node, "/map", gone) == 401);
      }
      assertThat(cluster.master().send("GET", "/tokens").text())
          .contains("kept")
          .doesNotContain("gone");
    }
  }

  @Test
  void aTokenBeginsAndEndsOnEveryNodeBeforeThatIsAnswered() {
    DevCluster cluster = GUARDED.get();
    JsonNode made = create(cluster, "{\"name\":\"at-once\",\"rights\":[\"read\"]}").json();
    String token = made.path("token").asText();
    assertThat(cluster.nodes()).extracting(node -> get(node, "/map", token)).containsOnly(200);

    cluster.master().send("DELETE", "/tokens/" + made.path("id").asText());
    assertThat(cluster.nodes()).extracting(node -> get(node, "/map", token)).containsOnly(401);
  }
}
