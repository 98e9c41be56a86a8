package io.kittenfs.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import java.net.URLEncoder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A URL with a signature of version 2 allows one request, also from a page of another site. */
class S3SignedUrlsTest {
  @RegisterExtension static final S3Server SERVER = S3Server.guarded();
  @RegisterExtension static final S3Server OPEN = S3Server.open();

  private static final long LATER = 9_999_999_999L;
  private static final String ORIGIN = "Origin: https://shop.example";
  private static final String ALLOWED = "Access-Control-Allow-Origin";

  private static Credentials keys;

  @BeforeAll
  static void createToken() {
    keys = SERVER.createToken();
  }

  private static String url(String method, String path, long end) {
    String signature = keys.signV2(method + "\n\n\n" + end + "\n" + path);
    return "%s?AWSAccessKeyId=%s&Expires=%d&Signature=%s"
        .formatted(path, keys.accessKey(), end, URLEncoder.encode(signature, UTF_8));
  }

  private static RawClient client() {
    return SERVER.client();
  }

  @Test
  void aPageOfAnotherSiteStoresAndReads() {
    String put = url("PUT", "/urls/my%20cat", LATER);
    Reply preflight = client().send("OPTIONS", put, ORIGIN, "Access-Control-Request-Method: PUT");
    assertThat(preflight.status()).isEqualTo(200);
    assertThat(preflight.header(ALLOWED)).isEqualTo("*");
    assertThat(client().sendText("PUT", put, "meow", ORIGIN).status()).isEqualTo(200);

    Reply read = client().send("GET", url("GET", "/urls/my%20cat", LATER), ORIGIN);
    assertThat(read.text()).isEqualTo("meow");
    assertThat(read.header(ALLOWED)).isEqualTo("*");
  }

  @Test
  void nothingElseIsAllowed() {
    String put = url("PUT", "/urls/dog", LATER);
    String wrong = "SignatureDoesNotMatch";
    assertThat(client().send("GET", put).text()).contains(wrong);
    assertThat(client().sendText("PUT", put.replace("/dog", "/cat"), "").text()).contains(wrong);
    assertThat(client().sendText("PUT", put.replace("=99", "=98"), "").text()).contains(wrong);
    assertThat(client().sendText("PUT", put + "&uploadId=1", "").text()).contains(wrong);
    assertThat(client().sendText("PUT", put + "&x-amz-meta-a=b", "").text()).contains(wrong);
    assertThat(client().sendText("PUT", put, "", "x-amz-copy-source: a/b").text()).contains(wrong);
    assertThat(client().sendText("PUT", url("PUT", "/urls/dog", 1), "").text())
        .contains("expired at 1970");
  }

  @Test
  void withoutASecretOtherSitesCanNeitherStoreNorRead() {
    RawClient open = OPEN.client();
    String any = url("PUT", "/urls/open", LATER);
    assertThat(open.send("OPTIONS", any, ORIGIN).status()).isEqualTo(403);
    assertThat(open.sendText("PUT", any, "meow", ORIGIN).status()).isEqualTo(403);
    assertThat(open.send("DELETE", any, ORIGIN).status()).isEqualTo(403);
    assertThat(open.send("GET", any, ORIGIN).header(ALLOWED)).isNull();
  }

  @Test
  void aBrowserMayAskWithoutASignature() {
    String post = "Access-Control-Request-Method: POST";
    Reply ofForm = client().send("OPTIONS", "/urls", ORIGIN, post);
    Reply ofSdk =
        client()
            .send(
                "OPTIONS",
                "/stats/cat",
                ORIGIN,
                post,
                "Access-Control-Request-Headers: authorization,x-amz-date");

    assertThat(ofForm.status()).isEqualTo(200);
    assertThat(ofForm.header(ALLOWED)).isEqualTo("*");
    assertThat(ofSdk.header("Access-Control-Allow-Headers")).contains("Authorization");
    assertThat(client().send("OPTIONS", "/kv/cat", ORIGIN, post).header(ALLOWED)).isNull();
    assertThat(OPEN.client().send("OPTIONS", "/urls", ORIGIN, post).status()).isEqualTo(403);
  }
}
