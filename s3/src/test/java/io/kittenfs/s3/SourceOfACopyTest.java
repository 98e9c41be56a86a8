package io.kittenfs.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.http.Reply;
import io.kittenfs.text.PercentEncoding;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A copy reads the object that its client means, or says what is missing. */
class SourceOfACopyTest {
  @RegisterExtension static final S3Server SERVER = S3Server.open();
  @RegisterExtension static final S3Server MINIO = S3Server.likeMinio();

  private static final List<String> KEYS =
      List.of("a", "a b", "a+b", "a%20b", "dir/é ?&=#", "a?versionId=1");

  @BeforeAll
  static void store() {
    for (S3Server server : List.of(SERVER, MINIO)) {
      server.send("PUT", "/demo", "");
      KEYS.forEach(key -> server.send("PUT", "/demo/" + PercentEncoding.encodePath(key), key));
    }
  }

  private static String copied(S3Server server, String source) {
    Reply reply = server.send("PUT", "/demo/copy", "", "x-amz-copy-source: " + source);
    assertThat(reply.status()).as("%s: %s", source, reply.text()).isEqualTo(200);
    return server.text("demo/copy").orElseThrow();
  }

  @Test
  void howeverItIsEncoded() {
    List<UnaryOperator<String>> encoders =
        List.of(
            PercentEncoding::encodePath,
            PercentEncoding::encode,
            path -> PercentEncoding.encode(path).replace("%2F", "%2f"),
            path -> URLEncoder.encode(path, StandardCharsets.UTF_8));
    for (String key : KEYS) {
      for (UnaryOperator<String> encoder : encoders) {
        assertThat(copied(SERVER, encoder.apply("demo/" + key))).isEqualTo(key);
        assertThat(copied(SERVER, encoder.apply("/demo/" + key) + "?versionId=null"))
            .isEqualTo(key);
      }
    }
  }

  @Test
  void aPlusIsASpaceExceptForMinio() {
    assertThat(copied(SERVER, "demo/a+b")).isEqualTo("a b");
    assertThat(copied(MINIO, "demo/a+b")).isEqualTo("a+b");
    assertThat(copied(MINIO, "%2Fdemo%2Fa")).isEqualTo("a");
  }

  @ParameterizedTest
  @CsvSource({"gone/a, NoSuchBucket", "demo/gone, NoSuchKey", "demo, InvalidArgument"})
  void whatIsMissingIsNamed(String source, String code) {
    String id =
        MINIO
            .send("POST", "/demo/c?uploads", "")
            .text()
            .replaceAll("(?s).*<UploadId>|</UploadId>.*", "");
    for (String target : List.of("/demo/c", "/demo/c?partNumber=1&uploadId=" + id)) {
      assertThat(MINIO.send("PUT", target, "", "x-amz-copy-source: " + source).text())
          .contains("<Code>" + code + "</Code>");
    }
  }
}
