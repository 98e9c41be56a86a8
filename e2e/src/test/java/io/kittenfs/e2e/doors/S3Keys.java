package io.kittenfs.e2e.doors;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.e2e.dev.DevCluster;

/** A token, and its keys for S3. */
record S3Keys(String accessKey, String secretKey) {
  /**
   * Creates a token, and waits until all nodes know it.
   *
   * @param token as in {@code POST /tokens}
   */
  static S3Keys create(DevCluster cluster, String token) {
    JsonNode made = cluster.master().send("POST", "/tokens", token).json();
    String bearer = "Authorization: Bearer " + made.path("token").asText();
    await()
        .until(
            () ->
                cluster.nodes().stream()
                    .allMatch(node -> node.client().send("GET", "/map", bearer).status() == 200));
    return new S3Keys(made.path("access_key").asText(), made.path("secret_key").asText());
  }
}
