package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.app.TestServer;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A page of another site may load only what is public, signed, or allowed by a CORS rule. */
class EmbeddingByOtherSitesTest {
  private static final String CORS =
      "<CORSConfiguration><CORSRule><AllowedOrigin>https://app.example</AllowedOrigin><AllowedMethod>GET</AllowedMethod></CORSRule></CORSConfiguration>";
  private static final String APP = "Referer: https://app.example/page";

  @TempDir private Path directory;

  private static boolean isEmbeddable(Reply reply) {
    assertThat(reply.status()).as(reply.text()).isIn(200, 206, 304);
    return !Objects.equals(reply.header("Cross-Origin-Resource-Policy"), "same-origin");
  }

  private static SigningClient fill(RawClient node, String... credentials) {
    for (String key : List.of("notes/a", "notes/open/a", "shop/a")) {
      node.sendText("PUT", "/kv/" + key, "var a = 1", credentials);
    }
    node.send("PUT", "/kv:public?prefix=notes/open/", credentials);
    SigningClient s3 = new SigningClient(node, ServerProcess.USER, ServerProcess.PASSWORD);
    assertThat(s3.s3("PUT", "/shop?cors", CORS).status()).isEqualTo(200);
    return s3;
  }

  @Test
  void aStoreWithoutAPassword() {
    try (TestServer store = new TestServer(directory, 0, Map.of())) {
      fill(store.master());
      store.worker().sendText("PUT", "/put/own", "var a = 1");
      assertThat(isEmbeddable(store.worker().send("GET", "/get/own"))).isFalse();
      for (RawClient node : List.of(store.master(), store.worker().stayingOpen())) {
        // A repeated request takes the fast path.
        assertThat(
                List.of(
                    "/kv/notes/a",
                    "/kv/notes/a",
                    "/kv/notes/a",
                    "/kv?key=notes/a",
                    "/s3/notes/a",
                    "/notes/a?AWSAccessKeyId=a&Signature=b&Expires=4000000000",
                    "/kv/notes/a?token=a&until=4000000000&signature=b",
                    "/kv:zip?prefix=notes/",
                    "/kv/shop/a",
                    "/s3/shop/a"))
            .noneMatch(target -> isEmbeddable(node.send("GET", target)));
        assertThat(List.of("Range: bytes=0-1", "If-None-Match: *", APP))
            .noneMatch(field -> isEmbeddable(node.send("GET", "/kv/notes/a", field)));
        assertThat(List.of("/kv/notes/open/a", "/notes/open/a"))
            .allMatch(target -> isEmbeddable(node.send("GET", target)));
        for (String target : List.of("/kv/shop/a", "/s3/shop/a")) {
          assertThat(
                  List.of(
                      APP,
                      "Referer: https://app.example.org/",
                      "Referer: https://other.example/https://app.example"))
              .map(referer -> isEmbeddable(node.send("GET", target, referer)))
              .containsExactly(true, false, false);
        }
      }
    }
  }

  @Test
  void aStoreWhosePasswordTheBrowserRemembers() {
    try (SmallStore store = new SmallStore(directory, Map.of())) {
      RawClient node = store.master();
      SigningClient s3 = fill(node, SmallStore.SECRET);
      String ann = store.addUser("ann", Map.of("rights", List.of("read")));
      String signed =
          node.sendText(
                  "POST",
                  "/kv:sign",
                  "{\"key\": \"notes/a\", \"method\": \"GET\", \"ttl\": \"1h\"}",
                  ann)
              .json()
              .path("url")
              .asText();
      String link = store.share(ann, "notes/a", "1h").json().path("url").asText();

      assertThat(List.of("/kv/notes/a", "/kv/shop/a"))
          .noneMatch(target -> isEmbeddable(node.send("GET", target, ann, APP)));
      assertThat(List.of(signed, link, "/kv/notes/open/a", "/notes/open/a"))
          .allMatch(target -> isEmbeddable(node.send("GET", target)));
      assertThat(isEmbeddable(s3.s3("GET", "/notes/a", ""))).isTrue();
    }
  }
}
