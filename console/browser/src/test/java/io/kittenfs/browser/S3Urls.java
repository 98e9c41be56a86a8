package io.kittenfs.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.kittenfs.access.Credential;
import java.net.URLEncoder;
import java.util.Base64;

/** Signs URLs for S3 with a token. A cluster without a secret accepts those of any. */
record S3Urls(SmallCluster cluster, String token) {
  private static final String EXPIRES = "32503680000";

  /** The target of a request without a Content-Type. */
  String sign(String method, String resource) {
    String secretKey = Credential.hashOf(token).toString();
    byte[] signature =
        Hashing.hmacSha1(secretKey.getBytes(UTF_8))
            .hashString(method + "\n\n\n" + EXPIRES + "\n" + resource, UTF_8)
            .asBytes();
    return "%s%sAWSAccessKeyId=%s&Expires=%s&Signature=%s"
        .formatted(
            resource,
            resource.contains("?") ? "&" : "?",
            secretKey.substring(0, 12),
            EXPIRES,
            URLEncoder.encode(Base64.getEncoder().encodeToString(signature), UTF_8));
  }

  /** Replaces a setting of a bucket, such as {@code cors}. */
  void set(String bucket, String setting, String document) {
    String target = sign("PUT", "/" + bucket + "?" + setting);
    assertThat(cluster.master().sendText("PUT", target, document).status()).isIn(200, 204);
  }
}
