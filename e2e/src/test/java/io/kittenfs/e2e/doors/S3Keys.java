package io.kittenfs.e2e.doors;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.e2e.dev.DevCluster;

/** A token, and its keys for S3. */
record S3Keys(String accessKey, String secretKey) {
  /**
   * Creates a token.
   *
   * @param token as in {@code POST /tokens}
   */
  static S3Keys create(DevCluster cluster, String token) {
    JsonNode made = cluster.master().send("POST", "/tokens", token).json();

    return new S3Keys(made.path("access_key").asText(), made.path("secret_key").asText());
  }
}
