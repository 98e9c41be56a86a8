package io.kittenfs.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.http.Reply;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The rules for CORS and the tags of a bucket are read back as they were set, and the rules apply.
 */
class CorsOfABucketTest {
  @RegisterExtension static final S3Server SERVER = S3Server.open();

  private static final String RULES =
      "<CORSRule><ID>app</ID><AllowedOrigin>https://*.app.test</AllowedOrigin><AllowedMethod>PUT</AllowedMethod>"
          + "<AllowedMethod>GET</AllowedMethod><AllowedHeader>x-amz-*</AllowedHeader><ExposeHeader>ETag</ExposeHeader><MaxAgeSeconds>600</MaxAgeSeconds></CORSRule>"
          + "<CORSRule><AllowedOrigin>*</AllowedOrigin><AllowedMethod>HEAD</AllowedMethod></CORSRule>";

  private static Reply set(String bucket, String rules) {
    return SERVER.send(
        "PUT", "/" + bucket + "?cors", "<CORSConfiguration>" + rules + "</CORSConfiguration>");
  }

  @BeforeAll
  static void setRules() {
    assertThat(set("box", RULES).status()).isEqualTo(200);
  }

  @Test
  void setReadAndDeleted() {
    assertThat(set("other", RULES).status()).isEqualTo(200);
    assertThat(SERVER.send("GET", "/other?cors", "").text()).contains(RULES);
    assertThat(SERVER.send("DELETE", "/other?cors", "").status()).isEqualTo(204);
    assertThat(SERVER.send("GET", "/other?cors", "").text()).contains("NoSuchCORSConfiguration");
  }

  @ParameterizedTest
  @CsvSource({
    "https://a.app.test, PUT, X-Amz-Date, https://a.app.test",
    "https://a.app.test, GET, '', https://a.app.test",
    "https://a.app.test, PUT, 'x-amz-date, range', ",
    "https://a.app.test, DELETE, '', ",
    "http://a.app.test, PUT, '', ",
    "https://a.app.test.evil.test, PUT, '', ",
    "https://evil.test, HEAD, '', *"
  })
  void theFirstRuleThatAllowsAllOfARequestAnswers(
      String origin, String method, String headers, String allowed) {
    Reply reply =
        SERVER
            .client()
            .send(
                "OPTIONS",
                "/box/a",
                "Origin: " + origin,
                "Access-Control-Request-Method: " + method,
                "Access-Control-Request-Headers: " + headers);

    assertThat(reply.status()).isEqualTo(allowed == null ? 403 : 200);
    assertThat(reply.header("Access-Control-Allow-Origin")).isEqualTo(allowed);
    assertThat(reply.header("Access-Control-Allow-Credentials"))
        .isEqualTo(origin.equals(allowed) ? "true" : null);
    assertThat(reply.header("Vary")).contains("Origin");
  }

  @Test
  void anAllowedPageReadsAnswersAndRefusals() {
    Reply stored = SERVER.send("PUT", "/box/a", "purr", "Origin: https://a.app.test");
    Reply missing = SERVER.send("GET", "/box/none", "", "Origin: https://a.app.test");

    assertThat(stored.status()).isEqualTo(200);
    assertThat(stored.header("Access-Control-Expose-Headers")).isEqualTo("ETag");
    assertThat(missing.header("Access-Control-Allow-Origin")).isEqualTo("https://a.app.test");
  }

  @Test
  void withoutASecretARuleOpensOnlyTheObjectsOfItsBucket() {
    String origin = "Origin: https://a.app.test";
    SERVER.send("PUT", "/private/a", "hush");

    assertThat(
            Stream.of(
                    SERVER.send("PUT", "/private/b", "purr", origin),
                    SERVER.send("PUT", "/box/b", "purr", "Origin: https://evil.test"),
                    SERVER.send(
                        "DELETE", "/box/b", "", origin, "Access-Control-Request-Method: PUT"),
                    SERVER.send("PUT", "/box/b", "", origin, "x-amz-copy-source: private/a"),
                    SERVER.send(
                        "PUT",
                        "/box?cors",
                        "<CORSConfiguration>" + RULES + "</CORSConfiguration>",
                        origin))
                .map(Reply::status))
        .containsOnly(403);
  }

  @ParameterizedTest
  @CsvSource({
    "'', MalformedXML",
    "<CORSRule><AllowedOrigin>*</AllowedOrigin></CORSRule>, MalformedXML",
    "<CORSRule><AllowedOrigin>*</AllowedOrigin><AllowedMethod>GET</AllowedMethod><Other/></CORSRule>, MalformedXML",
    "<CORSRule><AllowedOrigin>*</AllowedOrigin><AllowedMethod>PATCH</AllowedMethod></CORSRule>, InvalidRequest",
    "<CORSRule><AllowedOrigin>*.*</AllowedOrigin><AllowedMethod>GET</AllowedMethod></CORSRule>, InvalidRequest",
    "<CORSRule><AllowedOrigin>*</AllowedOrigin><AllowedMethod>GET</AllowedMethod><ExposeHeader>a&#10;b</ExposeHeader></CORSRule>, InvalidRequest"
  })
  void whatIsNoRuleChangesNothing(String rules, String code) {
    assertThat(set("box", rules).text()).contains("<Code>" + code + "</Code>");
    assertThat(SERVER.send("GET", "/box?cors", "").text()).contains(RULES);
  }

  @Test
  void aBucketHasUpToFiftyTags() {
    IntFunction<String> tags =
        count ->
            IntStream.range(10, 10 + count)
                .mapToObj(number -> "<Tag><Key>k" + number + "</Key><Value>&lt;</Value></Tag>")
                .collect(Collectors.joining("", "<TagSet>", "</TagSet>"));

    assertThat(
            SERVER
                .send("PUT", "/tagged?tagging", "<Tagging>" + tags.apply(50) + "</Tagging>")
                .status())
        .isEqualTo(200);
    assertThat(
            SERVER
                .send("PUT", "/tagged?tagging", "<Tagging>" + tags.apply(51) + "</Tagging>")
                .text())
        .contains("InvalidTag");
    assertThat(SERVER.send("GET", "/tagged?tagging", "").text()).contains(tags.apply(50));
    assertThat(SERVER.send("DELETE", "/tagged?tagging", "").status()).isEqualTo(204);
    assertThat(SERVER.send("GET", "/tagged?tagging", "").text()).contains("NoSuchTagSet");
  }
}
