package io.kittenfs.e2e.doors;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import io.kittenfs.e2e.dev.DevCluster;
import io.kittenfs.e2e.dev.DevNode;
import io.kittenfs.http.Reply;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The owner of a key answers S3 clients from its store, exactly as other nodes do by asking it. */
class S3AtTheOwnerTest {
  private static final String SIGNED = "Authorization: AWS4-HMAC-SHA256 Credential=any";
  private static final String FORM = "Content-Type: application/x-www-form-urlencoded";

  private static DevCluster cluster;

  @BeforeAll
  static void start(@TempDir Path directory) {
    cluster = DevCluster.start(directory, 1);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static Reply put(DevNode node, String target, byte[] value, String... headers) {
    return node.client().sendBody("PUT", target, value, ObjectArrays.concat(headers, SIGNED));
  }

  private static Reply read(DevNode node, String method, String target, String... headers) {
    return node.client().send(method, target, ObjectArrays.concat(headers, SIGNED));
  }

  /** Begins like a form, which S3 must not decode. */
  private static byte[] value(int size) {
    byte[] value = new byte[size];
    new Random(size).nextBytes(value);
    System.arraycopy(new byte[] {'v', 'a', 'l', 'u', 'e', '='}, 0, value, 0, Math.min(size, 6));
    return value;
  }

  /** Without the fields that differ between any two responses. */
  private static Map<String, List<String>> fields(Reply reply) {
    Map<String, List<String>> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    fields.putAll(reply.headers());
    List.of("Date", "x-amz-request-id").forEach(fields::remove);
    return fields;
  }

  /** Returns the owner's response, which must be that of the master, too. */
  private static Reply readAtBoth(String method, String target, String... headers) {
    Reply own = read(cluster.worker(0), method, target, headers);
    Reply other = read(cluster.master(), method, target, headers);
    assertThat(own.status()).isEqualTo(other.status());
    if (own.status() < 400) {
      assertThat(fields(own)).isEqualTo(fields(other));
      assertThat(own.body()).isEqualTo(other.body());
    }
    return own;
  }

  /** Values in one piece of a response, in several, and in a file. */
  @ParameterizedTest
  @ValueSource(ints = {0, 100, 40_000, 65_536, 300_000})
  void anObjectIsTheSameWhereverItIsStoredAndRead(int size) {
    String target = "/owner/of-" + size;
    byte[] value = value(size);
    Reply own = put(cluster.worker(0), target, value, FORM, "x-amz-meta-cat: Tom");
    assertThat(own.status()).as(own.text()).isEqualTo(200);
    assertThat(readAtBoth("GET", target).body()).isEqualTo(value);

    Reply other = put(cluster.master(), target, value, FORM, "x-amz-meta-cat: Tom");
    assertThat(fields(other)).isEqualTo(fields(own));
    assertThat(readAtBoth("GET", target).body()).isEqualTo(value);
    Reply head = readAtBoth("HEAD", target);
    assertThat(head.header("ETag")).isEqualTo(own.header("ETag"));
    assertThat(head.header("Content-Length")).isEqualTo(Integer.toString(size));
    assertThat(head.header("x-amz-meta-cat")).isEqualTo("Tom");
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 300_000})
  void soAreRangesAndConditions(int size) {
    String target = "/owner/conditions-" + size;
    String etag = put(cluster.worker(0), target, value(size)).header("ETag");

    assertThat(readAtBoth("GET", target, "Range: bytes=7-").body()).hasSize(size - 7);
    assertThat(readAtBoth("GET", target, "If-None-Match: " + etag).status()).isEqualTo(304);
    assertThat(readAtBoth("GET", target, "If-Match: other").text()).contains("PreconditionFailed");
    assertThat(readAtBoth("GET", target, "Range: bytes=999999-").text()).contains("InvalidRange");
    assertThat(readAtBoth("GET", target + "-missing").text()).contains("NoSuchKey");
    assertThat(readAtBoth("GET", target, "x-amz-server-side-encryption-customer-algorithm: AES256"))
        .extracting(Reply::status)
        .isEqualTo(501);
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 300_000})
  void aLockIsTakenOnceAndItsRepetitionSucceeds(int size) {
    for (DevNode node : cluster.nodes()) {
      String target = "/owner/lock-" + size + "-" + node.port();
      String absent = "If-None-Match: *";
      for (int attempt = 0; attempt < 2; attempt++) {
        assertThat(put(node, target, value(size), absent, "amz-sdk-invocation-id: a").status())
            .isEqualTo(200);
      }
      assertThat(put(node, target, value(size), absent, "amz-sdk-invocation-id: b").text())
          .contains("PreconditionFailed");
      assertThat(put(node, target + "-missing", value(size), "If-Match: other").text())
          .contains("NoSuchKey");
    }
  }

  @Test
  void aDamagedUploadOfUnknownLengthReplacesNothing() {
    byte[] hello = "5\r\nhello\r\n0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    byte[] damaged = "5\r\nhallo\r\n0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    String[] fields = {SIGNED, "Transfer-Encoding: chunked", "x-amz-checksum-crc32: NhCmhg=="};
    for (DevNode node : cluster.nodes()) {
      String target = "/owner/chunked-" + node.port();
      assertThat(node.client().sendBytes("PUT", target, hello, fields).status()).isEqualTo(200);
      assertThat(node.client().sendBytes("PUT", target, damaged, fields).text())
          .contains("BadDigest");
      assertThat(readAtBoth("GET", target).text()).isEqualTo("hello");
    }
  }

  @Test
  void theOwnerDoesNotConnectToItself(@TempDir Path directory) {
    try (DevCluster alone = DevCluster.start(directory, 1)) {
      DevNode owner = alone.worker(0);
      for (int size : new int[] {100, 300_000}) {
        assertThat(put(owner, "/owner/direct", value(size)).status()).isEqualTo(200);
        assertThat(read(owner, "HEAD", "/owner/direct").status()).isEqualTo(200);
      }
      assertThat(owner.send("GET", "/metrics").text())
          .contains("route=\"/s3\"")
          .doesNotContainPattern("method=\"(PUT|HEAD)\".*route=\"/local\"");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"AWSAccessKeyId", "X-Amz-Signature"})
  void aKeyThatLooksLikeASignedUrlIsAKey(String name) {
    assertThat(cluster.master().send("PUT", "/kv?key=cache/x?" + name + "=1", "x").status())
        .isEqualTo(201);
  }

  @Test
  void everyNodeStoresTheFileOfAForm() {
    String field = "--cut\r\nContent-Disposition: form-data; name=";
    for (DevNode node : cluster.nodes()) {
      String file = Integer.toString(node.port()).repeat(50_000);
      String form =
          field + "key\r\n\r\nform\r\n" + field + "file\r\n\r\n" + file + "\r\n--cut--\r\n";
      assertThat(
              node.client()
                  .sendText(
                      "POST", "/owner", form, "Content-Type: multipart/form-data; boundary=cut")
                  .status())
          .isEqualTo(204);
      assertThat(readAtBoth("GET", "/owner/form").text()).isEqualTo(file);
    }
  }
}
