package io.kittenfs.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.http.Reply;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only a signed request chooses the header fields of a public object. */
class ChosenFieldsTest {
  @RegisterExtension static final S3Server SERVER = S3Server.guarded();

  private static final String OBJECT = "/box/pub/cat.png";
  private static final long NEVER = 32_000_000_000L;

  @BeforeAll
  static void publish() {
    SERVER.publish("box/pub/");
    assertThat(SERVER.client().sendText("PUT", signed("PUT", OBJECT), "meow").status())
        .isEqualTo(200);
  }

  private static String signed(String method, String target) {
    Credentials keys = SERVER.createToken();
    String signature = keys.signV2(method + "\n\n\n" + NEVER + "\n" + target);
    return "%s%sAWSAccessKeyId=%s&Expires=%d&Signature=%s"
        .formatted(
            target,
            target.contains("?") ? "&" : "?",
            keys.accessKey(),
            NEVER,
            URLEncoder.encode(signature, StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "content-type",
        "content-encoding",
        "content-language",
        "content-disposition",
        "cache-control",
        "expires"
      })
  void eachOfThem(String field) {
    String target = OBJECT + "?response-" + field + "=chosen";
    assertThat(SERVER.client().send("GET", OBJECT).text()).isEqualTo("meow");
    assertThat(SERVER.client().send("GET", signed("GET", target)).header(field))
        .isEqualTo("chosen");
    for (String unsigned :
        List.of(target, target + "&v=2", target.replace("?r", "?%72"), "/s3" + target)) {
      Reply refused = SERVER.client().send("GET", unsigned);
      assertThat(refused.status()).isEqualTo(400);
      assertThat(refused.text()).contains("<Code>InvalidRequest</Code>");
      assertThat(SERVER.client().send("HEAD", unsigned).status()).isEqualTo(400);
    }
  }
}
