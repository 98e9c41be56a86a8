package io.kittenfs.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ascii;
import com.google.common.primitives.Bytes;
import io.kittenfs.http.Reply;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.Checksum;
import io.kittenfs.model.Key;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An object is the same whether it is uploaded at once, uploaded in parts, or copied. */
class UploadsAgreeTest {
  @RegisterExtension static final S3Server SERVER = S3Server.open();
  private static final String CHECKSUMS = "x-amz-checksum-mode: ENABLED";
  private static final String EXPIRATION = "x-amz-expiration";

  private static String element(Reply reply, String name) {
    assertThat(reply.text()).contains("<" + name + ">");
    return reply.text().replaceAll("(?s).*<%1$s>(.*?)</%1$s>.*".formatted(name), "$1");
  }

  private static String begin(String object, String... headers) {
    Reply begun = SERVER.send("POST", object + "?uploads", "", headers);
    return object + "?uploadId=" + element(begun, "UploadId");
  }

  private static Reply complete(String upload, List<String> etags, String... headers) {
    StringBuilder parts = new StringBuilder("<CompleteMultipartUpload>");
    for (int i = 0; i < etags.size(); i++) {
      parts.append(
          "<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>".formatted(i + 1, etags.get(i)));
    }
    return SERVER.send("POST", upload, parts + "</CompleteMultipartUpload>", headers);
  }

  private static Reply inOnePart(String object, String text, String... headers) {
    String upload = begin(object, headers);
    return complete(
        upload, List.of(SERVER.send("PUT", upload + "&partNumber=1", text).header("ETag")));
  }

  private static Reply head(String object) {
    return SERVER.send("HEAD", object, "", CHECKSUMS);
  }

  private static byte[] sum(String algorithm, String text) {
    return Checksum.of(Ascii.toLowerCase(algorithm), text.getBytes(UTF_8));
  }

  private static String base64(byte[] sum) {
    return Base64.getEncoder().encodeToString(sum);
  }

  @ParameterizedTest
  @CsvSource({
    "CRC32, FULL_OBJECT, true",
    "CRC32, COMPOSITE, false",
    "CRC32C, FULL_OBJECT, true",
    "CRC32C, '', false",
    "CRC64NVME, '', true",
    "SHA1, '', false",
    "SHA256, COMPOSITE, false",
    "SHA256, FULL_OBJECT, true"
  })
  void anUploadInPartsRemembersItsChecksum(String algorithm, String type, boolean isOfAllBytes) {
    SERVER.send("PUT", "/sums/source", "two");
    String upload =
        begin("/sums/a", "x-amz-checksum-algorithm: " + algorithm, "x-amz-checksum-type: " + type);
    Reply sent = SERVER.send("PUT", upload + "&partNumber=1", "one");
    Reply copied =
        SERVER.send("PUT", upload + "&partNumber=2", "", "x-amz-copy-source: sums/source");
    assertThat(element(SERVER.send("GET", upload, ""), "ChecksumAlgorithm")).isEqualTo(algorithm);

    Reply done = complete(upload, List.of(sent.header("ETag"), element(copied, "ETag")));

    byte[] ofParts = Bytes.concat(sum(algorithm, "one"), sum(algorithm, "two"));
    String expected =
        isOfAllBytes
            ? base64(sum(algorithm, "onetwo"))
            : base64(Checksum.of(Ascii.toLowerCase(algorithm), ofParts)) + "-2";
    assertThat(element(copied, "Checksum" + algorithm)).isEqualTo(base64(sum(algorithm, "two")));
    assertThat(element(done, "Checksum" + algorithm)).isEqualTo(expected);
    assertThat(head("/sums/a").header("x-amz-checksum-" + algorithm)).isEqualTo(expected);
  }

  @Test
  void theCompletionCannotChangeTheTypeOfTheChecksum() {
    String upload =
        begin("/sums/b", "x-amz-checksum-algorithm: CRC32", "x-amz-checksum-type: FULL_OBJECT");
    String etag = SERVER.send("PUT", upload + "&partNumber=1", "one").header("ETag");

    assertThat(complete(upload, List.of(etag), "x-amz-checksum-type: COMPOSITE").text())
        .contains("BadDigest");
  }

  @Test
  void aCopyGetsTheChecksumThatItAsksFor() {
    SERVER.send("PUT", "/sums/c", "one", "x-amz-checksum-crc32: " + base64(sum("crc32", "one")));

    Reply copy =
        SERVER.send(
            "PUT", "/sums/d", "", "x-amz-copy-source: sums/c", "x-amz-checksum-algorithm: SHA1");

    assertThat(element(copy, "ChecksumSHA1")).isEqualTo(base64(sum("sha1", "one")));
    assertThat(head("/sums/d").header("x-amz-checksum-sha1")).isEqualTo(base64(sum("sha1", "one")));
  }

  @Test
  void theDefaultTypeIsTheSame() {
    SERVER.send("PUT", "/types/plain.jpg", "one");
    inOnePart("/types/parts.jpg", "one");

    assertThat(SERVER.fields("types/parts.jpg").get("Content-Type"))
        .isEqualTo(SERVER.fields("types/plain.jpg").get("Content-Type"));
  }

  @ParameterizedTest
  @CsvSource({"x, other=1, all", "x, short=yes, tag", "xxxx, '', size", "xxxx, short=yes, tag"})
  void eachUploadAnnouncesTheExpiryThatAReadShows(String text, String tags, String rule) {
    String rules =
        "<Rule><ID>%s</ID><Status>Enabled</Status><Filter>%s</Filter><Expiration><Date>%s-01-01T00:00:00Z</Date></Expiration></Rule>";
    SERVER.send("PUT", "/rules", "");
    SERVER.send(
        "PUT",
        "/rules?lifecycle",
        "<LifecycleConfiguration>"
            + rules.formatted("all", "", 2999)
            + rules.formatted("size", "<ObjectSizeGreaterThan>3</ObjectSizeGreaterThan>", 2998)
            + rules.formatted("tag", "<Tag><Key>short</Key><Value>yes</Value></Tag>", 2997)
            + "</LifecycleConfiguration>");

    List<Reply> uploads =
        List.of(
            SERVER.send("PUT", "/rules/a", text, "x-amz-tagging: " + tags),
            SERVER.send("PUT", "/rules/b", "", "x-amz-copy-source: rules/a"),
            inOnePart("/rules/c", text, "x-amz-tagging: " + tags));

    String read = head("/rules/a").header(EXPIRATION);
    assertThat(read).contains("rule-id=\"" + rule);
    assertThat(uploads).extracting(it -> it.header(EXPIRATION)).containsOnly(read);
  }

  @Test
  void onlyACopyOntoItselfKeepsTheTimeToLive() {
    SERVER
        .keys()
        .put(
            Key.of("lives/a"),
            PutOptions.ofType("text/plain").withTtl(Optional.of(Duration.ofDays(1))),
            ReplayableBody.of(new byte[3]));
    Optional<Instant> end = expiryOf("lives/a");
    String source = "x-amz-copy-source: lives/a";

    SERVER.send("PUT", "/lives/b", "", source);
    SERVER.send("PUT", "/lives/a", "", source, "x-amz-metadata-directive: REPLACE");
    assertThat(expiryOf("lives/a")).isPresent().isEqualTo(end);
    String upload = begin("/lives/a", "x-amz-meta-colour: grey");
    Reply part = SERVER.send("PUT", upload + "&partNumber=1", "", source);
    complete(upload, List.of(element(part, "ETag")));

    assertThat(head("/lives/a").header("x-amz-meta-colour")).isEqualTo("grey");
    assertThat(expiryOf("lives/a")).isEqualTo(end);
    assertThat(expiryOf("lives/b")).isEmpty();
  }

  @Test
  void aCopyWithNewMetadataKeepsTheEtagOfItsSource() {
    SERVER.send("PUT", "/etags/whole", "purr");
    inOnePart("/etags/parts", "purr");
    for (String source : List.of("/etags/whole", "/etags/parts")) {
      Reply copied =
          SERVER.send(
              "PUT",
              "/etags/copy",
              "",
              "x-amz-copy-source: " + source,
              "x-amz-metadata-directive: REPLACE");

      String etag = head(source).header("ETag");
      assertThat(head("/etags/copy").header("ETag")).isEqualTo(etag);
      assertThat(element(copied, "ETag")).contains(etag.replace("\"", ""));
    }
  }

  private static Optional<Instant> expiryOf(String key) {
    return SERVER.keys().head(Key.of(key)).orElseThrow().expires();
  }

  @Test
  void aReadReturnsTheTagsIfMcAsksForThem() {
    SERVER.send("PUT", "/tags/a", "one", "x-amz-tagging: a=b%20c");

    assertThat(head("/tags/a").header("x-amz-tagging")).isNull();
    assertThat(
            SERVER
                .send("GET", "/tags/a", "", "x-amz-tagging-directive: ACCESS")
                .header("x-amz-tagging"))
        .isEqualTo("a=b%20c");
  }
}
