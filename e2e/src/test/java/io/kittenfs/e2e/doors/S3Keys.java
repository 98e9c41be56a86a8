package io.kittenfs.e2e.doors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.kittenfs.e2e.dev.DevCluster;
import java.util.Base64;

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

  /** The signature of version 2. */
  String signV2(String text) {
    return Base64.getEncoder()
        .encodeToString(
            Hashing.hmacSha1(secretKey.getBytes(UTF_8)).hashString(text, UTF_8).asBytes());
  }

  /** The signature of version 4. */
  String signV4(String scope, String text) {
    HashCode last = HashCode.fromBytes(("AWS4" + secretKey).getBytes(UTF_8));
    for (String part : scope.split("/", -1)) {
      last = Hashing.hmacSha256(last.asBytes()).hashString(part, UTF_8);
    }
    return Hashing.hmacSha256(last.asBytes()).hashString(text, UTF_8).toString();
  }
}
