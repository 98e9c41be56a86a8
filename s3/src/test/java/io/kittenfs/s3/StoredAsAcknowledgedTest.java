package io.kittenfs.s3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ascii;
import io.kittenfs.http.Reply;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.Checksum;
import io.kittenfs.model.Key;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.text.PercentEncoding;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Readers get the checksum and the Expires of an upload. */
class StoredAsAcknowledgedTest {
  @RegisterExtension static final S3Server SERVER = S3Server.open();

  private static final String DATE = "Fri, 01 Jan 2100 00:00:00 GMT";
  private static final List<String> ALGORITHMS =
      List.of("crc32", "crc32c", "crc64nvme", "md5", "sha1", "sha256", "sha512");

  static List<String> algorithms() {
    return ALGORITHMS;
  }

  private static String sum(String algorithm, String value) {
    return Base64.getEncoder()
        .encodeToString(Checksum.of(algorithm, value.getBytes(StandardCharsets.UTF_8)));
  }

  private static String element(String name, Reply reply) {
    assertThat(reply.text()).contains("<" + name + ">");
    return reply.text().replaceAll("(?s).*<%1$s>|</%1$s>.*".formatted(name), "");
  }

  private static void assertKept(String algorithm, String sum) {
    String source = "x-amz-copy-source: demo/a";
    SERVER.send("PUT", "/demo/b", "", source);
    SERVER.send("PUT", "/demo/c", "", source, "x-amz-metadata-directive: REPLACE");
    for (String object : List.of("/demo/a", "/demo/b", "/demo/c")) {
      Reply head = SERVER.send("HEAD", object, "", "x-amz-checksum-mode: ENABLED");
      Reply attributes =
          SERVER.send("GET", object + "?attributes", "", "x-amz-object-attributes: Checksum");

      assertThat(head.header("x-amz-checksum-" + algorithm)).as(object).isEqualTo(sum);
      assertThat(head.header(RepresentationFields.S3_CHECKSUM)).isNull();
      assertThat(element("Checksum" + Ascii.toUpperCase(algorithm), attributes)).isEqualTo(sum);
    }
  }

  @ParameterizedTest
  @MethodSource("algorithms")
  void beforeOrAfterABodyOfAnySize(String algorithm) {
    String field = "x-amz-checksum-" + algorithm;
    for (int size : List.of(1, ReplayableBody.SMALL_BYTES + 1)) {
      String first = "a".repeat(size);
      SERVER.send("PUT", "/demo/a", first, field + ": " + sum(algorithm, first));
      assertKept(algorithm, sum(algorithm, first));

      String second = "b".repeat(size);
      SERVER.send(
          "PUT",
          "/demo/a",
          "%x\r\n%s\r\n0\r\n%s:%s\r\n\r\n".formatted(size, second, field, sum(algorithm, second)),
          "x-amz-trailer: " + field,
          "x-amz-decoded-content-length: " + size);
      assertKept(algorithm, sum(algorithm, second));
    }
  }

  /** Returns the checksum with which the upload of two parts is completed, also a second time. */
  private static String upload(String algorithm, String... fields) {
    String name = "Checksum" + Ascii.toUpperCase(algorithm);
    String upload =
        "/demo/a?uploadId=" + element("UploadId", SERVER.send("POST", "/demo/a?uploads", ""));
    StringBuilder list = new StringBuilder("<CompleteMultipartUpload>");
    for (String part : List.of("1", "2")) {
      String sum = sum(algorithm, part);
      Reply stored =
          SERVER.send(
              "PUT",
              upload + "&partNumber=" + part,
              part,
              "x-amz-checksum-" + algorithm + ": " + sum);
      list.append(
          "<Part><PartNumber>%1$s</PartNumber><ETag>%2$s</ETag><%3$s>%4$s</%3$s></Part>"
              .formatted(part, stored.header("ETag"), name, sum));
    }
    String body = list + "</CompleteMultipartUpload>";
    String whole = element(name, SERVER.send("POST", upload, body, fields));
    assertThat(element(name, SERVER.send("POST", upload, body, fields))).isEqualTo(whole);
    return whole;
  }

  @ParameterizedTest
  @MethodSource("algorithms")
  void inParts(String algorithm) {
    String derived = upload(algorithm);
    assertThat(derived.endsWith("-2")).isEqualTo(!algorithm.equals("crc64nvme"));
    assertKept(algorithm, derived);

    String whole = sum(algorithm, "12");
    assertThat(upload(algorithm, "x-amz-checksum-" + algorithm + ": " + whole)).isEqualTo(whole);
    assertKept(algorithm, whole);
  }

  @Test
  void aChecksumTakesNoRoomFromMetadata() {
    String crc = "x-amz-checksum-crc32: " + sum("crc32", "x");

    assertThat(
            SERVER.send("PUT", "/demo/a", "x", crc, "x-amz-meta-a: " + "m".repeat(4035)).status())
        .isEqualTo(200);
  }

  @Test
  void expiresIsForCachesOnly() {
    String past = "Sat, 01 Jan 2000 00:00:00 GMT";
    String etag = SERVER.send("PUT", "/demo/a", "x", "Expires: " + past).header("ETag");
    SERVER.send("PUT", "/demo/b", "", "x-amz-copy-source: demo/a");
    SERVER.send("PUT", "/demo/c?Expires=" + PercentEncoding.encode(DATE), "x");

    assertThat(SERVER.send("GET", "/demo/a", "").header("Expires")).isEqualTo(past);
    assertThat(SERVER.send("GET", "/demo/a", "", "If-None-Match: " + etag).header("Expires"))
        .isEqualTo(past);
    assertThat(SERVER.send("HEAD", "/demo/b", "").header("Expires")).isEqualTo(past);
    assertThat(SERVER.send("HEAD", "/demo/c", "").header("Expires")).isEqualTo(DATE);
    assertThat(SERVER.keys().head(Key.of("demo/a")).orElseThrow().expires()).isEmpty();
  }

  @Test
  void nothingElseIsTakenForThem() {
    Reply stored =
        SERVER.send(
            "PUT",
            "/demo/a?AWSAccessKeyId=a&Expires=32000000000&Signature=b",
            "x",
            RepresentationFields.S3_EXPIRES + ": " + DATE,
            RepresentationFields.S3_CHECKSUM + ": crc32=AAAAAA==");

    assertThat(stored.status()).isEqualTo(200);
    assertThat(SERVER.fields("demo/a"))
        .doesNotContainKeys(RepresentationFields.S3_EXPIRES, RepresentationFields.S3_CHECKSUM);
  }
}
