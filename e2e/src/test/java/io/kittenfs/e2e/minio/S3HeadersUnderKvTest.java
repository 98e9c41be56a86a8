package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.e2e.dev.SharedCluster;
import io.kittenfs.http.RawClient;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A write under {@code /kv} never succeeds without the protection that its sender asked for. */
class S3HeadersUnderKvTest {
  @RegisterExtension static final SharedCluster CLUSTER = SharedCluster.withOneCopy();

  private static final String KEY = "s3-headers/a";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "x-amz-object-lock-mode: COMPLIANCE",
        "X-Amz-Object-Lock-Legal-Hold: ON",
        "x-amz-server-side-encryption: AES256",
        "x-amz-server-side-encryption-customer-algorithm: AES256",
        "x-amz-checksum-crc32: AAAAAA==",
        "x-amz-copy-source: s3-headers/b",
        "x-amz-if-match-size: 1"
      })
  void eachKindOfWriteRefusesThem(String header) {
    RawClient client = CLUSTER.get().worker(0).client();
    String etag = client.sendText("PUT", "/kv/" + KEY, "meow").json().path("etag").asText();

    assertThat(
            List.of(
                client.sendText("PUT", "/kv/" + KEY, "purr", header),
                client.sendText("PUT", "/put/" + KEY, "purr", header),
                client.send("PUT", "/kv/" + KEY, "Kitten-Copy-From: " + KEY, header),
                client.sendText("POST", "/kv:batch", "{\"delete\": \"" + KEY + "\"}", header),
                client.send("DELETE", "/kv/" + KEY, header),
                client.send("DELETE", "/kv?prefix=s3-headers/", header)))
        .allSatisfy(reply -> assertThat(reply.detail()).contains("works only in S3"));
    assertThat(client.send("GET", "/kv/" + KEY).header("ETag")).isEqualTo(etag);
  }

  @Test
  void theHeadersOfAProxyPass() {
    RawClient client = CLUSTER.get().worker(0).client();
    assertThat(client.sendText("PUT", "/kv/s3-headers-proxy", "meow", "X-Amz-Cf-Id: 1").status())
        .isEqualTo(201);
  }
}
