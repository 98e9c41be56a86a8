package io.kittenfs.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.http.Reply;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An HTML form stores a file if a token has signed a policy that allows it. */
class S3FormsTest {
  @RegisterExtension static final S3Server SERVER = S3Server.guarded();
  @RegisterExtension static final S3Server OPEN = S3Server.open();

  private static final String TYPE = "Content-Type: multipart/form-data; boundary=cut";
  private static final String ORIGIN = "Origin: https://shop.example";
  private static final String SCOPE = "20260101/us-east-1/s3/aws4_request";
  private static final String END = "\r\n--cut--\r\n";

  private static Credentials keys;

  @BeforeAll
  static void createToken() {
    keys = SERVER.createToken("forms/");
  }

  /** A policy for any key in the bucket. Single quotes stand for double ones. */
  private static String policy(String year, String bucket, String conditions) {
    String json =
        "{'expiration': '%s-01-01T00:00:00Z', 'conditions': [{'bucket': '%s'}, ['starts-with', '$key', '']%s]}"
            .formatted(year, bucket, conditions.isEmpty() ? "" : ", " + conditions);
    return Base64.getEncoder().encodeToString(json.replace('\'', '"').getBytes(UTF_8));
  }

  private static Map<String, String> signed(String key, String policy) {
    return new HashMap<>(
        Map.of(
            "key",
            key,
            "policy",
            policy,
            "AWSAccessKeyId",
            keys.accessKey(),
            "signature",
            keys.signV2(policy)));
  }

  private static Map<String, String> allowing(String key, String conditions) {
    return signed(key, policy("2999", "forms", conditions));
  }

  /** A form without its end. */
  private static String form(Map<String, String> fields, String file) {
    String start = "--cut\r\nContent-Disposition: form-data; name=";
    StringBuilder form = new StringBuilder();
    fields.forEach(
        (name, value) -> form.append(start + "\"" + name + "\"\r\n\r\n" + value + "\r\n"));
    return form + start + "\"file\"; filename=\"my cat.txt\"\r\n\r\n" + file;
  }

  private static Reply post(S3Server node, String bucket, String body) {
    return node.client().sendText("POST", "/" + bucket, body, TYPE, ORIGIN);
  }

  private static Reply post(Map<String, String> fields, String file) {
    return post(SERVER, "forms", form(fields, file) + END);
  }

  private static void assertRefused(Reply reply, int status, String words, String key) {
    assertThat(reply.status()).as(reply.text()).isEqualTo(status);
    assertThat(reply.text()).contains(words);
    assertThat(reply.header("Access-Control-Allow-Origin")).isEqualTo("*");
    assertThat(SERVER.text(key)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 100_000})
  void theFileIsStoredWithItsFields(int lines) {
    String file = "meow\r\n--cu".repeat(lines);
    Map<String, String> fields =
        allowing(
            "in/${filename}",
            "['starts-with', '$Content-Type', 'text/'], {'x-amz-meta-cat': 'Tom'}");
    fields.putAll(Map.of("content-type", "text/csv", "X-Amz-Meta-Cat", "Tom"));
    Reply reply = post(SERVER, "forms", form(fields, file) + END);

    assertThat(reply.status()).as(reply.text()).isEqualTo(204);
    assertThat(reply.header("Access-Control-Allow-Origin")).isEqualTo("*");
    assertThat(SERVER.text("forms/in/my cat.txt")).hasValue(file);
    Map<String, String> stored = SERVER.fields("forms/in/my cat.txt");
    assertThat(stored.get("Content-Type")).isEqualTo("text/csv");
    assertThat(stored.get("Kitten-Metadata")).isEqualTo("cat=Tom");
    assertThat(reply.header("ETag")).isEqualTo('"' + stored.get("Kitten-MD5") + '"');
  }

  @Test
  void metadataMayHaveAnyNameOfAHeaderField() {
    Map<String, String> fields =
        allowing("names", "{'x-amz-meta-algorithm': 'a'}, {'x-amz-meta-c~t': 'b'}");
    fields.putAll(Map.of("x-amz-meta-algorithm", "a", "x-amz-meta-c~t", "b"));

    assertThat(post(fields, "meow").status()).isEqualTo(204);
    assertThat(SERVER.fields("forms/names").get("Kitten-Metadata"))
        .contains("algorithm=a", "c~t=b");
  }

  @Test
  void metadataWithAnotherNameIsRefused() {
    Map<String, String> fields = allowing("space", "{'x-amz-meta-my cat': 'Tom'}");
    fields.put("x-amz-meta-my cat", "Tom");

    assertRefused(post(fields, "meow"), 400, "x-amz-meta-my cat", "forms/space");
  }

  @Test
  void thePolicyMayHaveASignatureOfVersion4() {
    String policy =
        policy(
            "2999",
            "forms",
            "['starts-with', '$x-amz-credential', ''], {'x-amz-date': '20260101T000000Z'}");
    Map<String, String> fields = new HashMap<>(Map.of("key", "v4", "policy", policy));
    fields.put("x-amz-credential", keys.accessKey() + "/" + SCOPE);
    fields.put("x-amz-date", "20260101T000000Z");
    fields.put("x-amz-signature", keys.signV4(SCOPE, "another policy"));
    assertRefused(post(fields, "meow"), 403, "SignatureDoesNotMatch", "forms/v4");

    fields.put("x-amz-signature", keys.signV4(SCOPE, policy));
    assertThat(post(fields, "meow").status()).isEqualTo(204);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ['eq', '$key', 'other']                  |                       |                     | 403 | does not meet
          ['starts-with', '$key', 'in/']           |                       |                     | 403 | does not meet
          {'acl': 'private'}                       |                       |                     | 403 | does not meet
          ['starts-with', '$Content-Type', 'text'] | Content-Type          | text/csv, image/png | 403 | does not meet
          ""                                       | Cache-Control         | no-store            | 403 | no condition
          ""                                       | signature             | AAAA                | 403 | SignatureDoesNotMatch
          ""                                       | x-amz-checksum-crc32  | AAAAAA==            | 400 | BadDigest
          ['content-length-range', 0, 99999]       |                       |                     | 400 | EntityTooLarge
          ['content-length-range', 100001, 200000] |                       |                     | 400 | EntityTooSmall
          ['ends-with', '$key', 'd']               |                       |                     | 400 | InvalidPolicyDocument
          """)
  void nothingIsStoredAgainstThePolicy(
      String condition, String field, String value, int status, String words) {
    Map<String, String> fields = allowing("refused", condition);
    if (field != null) {
      fields.put(field, value);
    }
    Reply reply = post(SERVER, "forms", form(fields, "x".repeat(100_000)) + END);
    assertRefused(reply, status, words, "forms/refused");
  }

  @Test
  void nothingIsStoredWithoutTheRightOrFromHalfAForm() {
    S3Server node = SERVER;
    assertRefused(post(Map.of("key", "no"), "meow"), 403, "the policy of the form", "forms/no");
    assertRefused(
        post(signed("no", policy("2001", "forms", "")), "meow"),
        403,
        "expired at 2001",
        "forms/no");
    assertRefused(
        post(signed("no", policy("2999", "other", "")), "meow"), 403, "does not meet", "forms/no");
    String ofOthers = form(signed("no", policy("2999", "not-forms", "")), "meow") + END;
    assertRefused(post(node, "not-forms", ofOthers), 403, "may use only keys", "not-forms/no");
    assertRefused(
        post(node, "forms", form(allowing("no", ""), "meow")), 400, "incomplete", "forms/no");
    assertRefused(post(Map.of("key", "k".repeat(200_000)), ""), 400, "are longer than", "forms/no");
  }

  @Test
  void theFormChoosesTheResponse() {
    Map<String, String> fields = allowing("a b", "['starts-with', '$success_action_status', '']");
    fields.put("success_action_status", "201");
    assertThat(post(fields, "").text()).contains("<Key>a b</Key>");

    fields = allowing("a b", "['starts-with', '$success_action_redirect', '']");
    fields.put("success_action_redirect", "https://shop.example/done?id=1");
    Reply redirect = post(fields, "");
    assertThat(redirect.status()).isEqualTo(303);
    assertThat(redirect.header("Location"))
        .startsWith("https://shop.example/done?id=1&bucket=forms&key=a%20b&etag=%22d41d8cd9");
  }

  @Test
  void withoutASecretPagesOfOtherSitesCannotPostForms() {
    S3Server node = OPEN;
    String form = form(Map.of("key", "open"), "meow") + END;
    Reply refusal = post(node, "forms", form);
    assertThat(refusal.status()).isEqualTo(403);
    assertThat(refusal.header("Access-Control-Allow-Origin")).isNull();
    assertThat(OPEN.text("forms/open")).isEmpty();

    assertThat(node.client().sendText("POST", "/forms", form, TYPE).status()).isEqualTo(204);
    assertThat(OPEN.text("forms/open")).hasValue("meow");
  }

  @Test
  void aFormForAnotherRouteIsLeftToThatRoute() {
    Reply reply =
        OPEN.client().sendText("POST", "/health", form(Map.of("key", "k"), "") + END, TYPE);
    assertThat(reply.status()).isEqualTo(405);
  }

  @Test
  void aSecondFileIsRefusedAfterAFileOfAnySize() {
    for (int size : new int[] {0, 4, 100_000}) {
      String form =
          form(allowing("two", ""), "x".repeat(size)) + "\r\n" + form(Map.of(), "purr") + END;
      assertRefused(post(SERVER, "forms", form), 400, "more than one file", "forms/two");
    }
  }
}
