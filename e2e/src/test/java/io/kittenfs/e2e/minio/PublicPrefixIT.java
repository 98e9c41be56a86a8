package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Effort;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without a token, nothing but the present values below a public prefix can be reached. */
class PublicPrefixIT {
  /** In all other values, and in the names of keys that no request guesses. */
  private static final String PRIVATE = "hush-and-hide";

  private static final List<String> HOSTS =
      List.of(
          "localhost",
          "localhost",
          "localhost",
          "box.s3.test",
          "BOX.s3.test.:9000",
          "kv.s3.test",
          "box2.s3.test",
          "s3.test",
          "box.other.test");
  private static final List<String> STARTS =
      List.of(
          "/box/pub",
          "/kv/box/pub",
          "/pub",
          "/box",
          "/kv",
          "/s3/box/pub",
          "/box%2Fpub",
          "/%62ox/pub",
          "/explain/box/pub",
          "/local/kv/box/pub",
          "/get/box/pub",
          "/kv:undo/box/pub",
          "/kv:public",
          "/kv:batch",
          "/tokens",
          "/",
          "/kv/.s3");
  private static final List<String> STEPS =
      List.of(
          "/cat",
          "/cat",
          "/",
          "/gone",
          "/upload",
          "/other",
          "/..",
          "/../other",
          "/%2e%2e/other",
          "%2F..%2Fother",
          "/..;/other",
          "\\..\\other",
          "/.",
          "lic",
          "%00",
          "/%252e%252e",
          "/../../tokens");
  private static final List<String> METHODS =
      List.of("HEAD", "PUT", "POST", "DELETE", "PATCH", "OPTIONS", "LOCK");
  private static final List<String> FIELDS =
      List.of(
          "Accept: */*",
          "Accept: text/html",
          "Accept: application/x-ndjson",
          "Origin: http://app.test",
          "Range: bytes=0-",
          "x-amz-copy-source: box/other",
          "Kitten-Copy-From: box/other",
          "Authorization: AWS nobody:x");

  private static ServerProcess server;
  private static String upload;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    server = ServerProcess.kittenfs(directory.resolve("data"), Map.of());
    for (String key :
        List.of(
            "box/other",
            "box/pub",
            "box/public",
            "box/hush-and-hide",
            "box/zhush-and-hide",
            "box2/pub/cat",
            "box/pub/gone",
            "box/pub/hush-and-hide",
            "box/pub/cat")) {
      change("PUT", "/kv/" + key, PRIVATE);
    }
    change("DELETE", "/kv/box/pub/gone", "");
    change("DELETE", "/kv/box/pub/hush-and-hide", "");
    change("PUT", "/kv/box/pub/cat", "meow");
    change("PUT", "/kv/box/pub/unlinked", "meow");
    change("POST", "/tokens", "{\"name\": \"hush-and-hide\", \"rights\": [\"read\"]}");
    assertThat(server.root().s3("POST", "/box/pub/hush-and-hide?uploads", "").status())
        .isEqualTo(200);
    upload = SigningClient.uploadId(server.root().s3("POST", "/box/pub/upload?uploads", ""));
    assertThat(
            server
                .root()
                .s3("PUT", "/box/pub/upload?partNumber=1&uploadId=" + upload, PRIVATE)
                .status())
        .isEqualTo(200);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static void change(String method, String target, String body) {
    assertThat(server.root().basic(method, target, body).status()).isBetween(200, 204);
  }

  private static <T> T any(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static String target(Random random) {
    List<String> parameters =
        List.of(
            "prefix=pub/",
            "prefix=box/pub/",
            "prefix=box/pub/&deleted=all",
            "prefix=pub/&uploads",
            "prefix=pub",
            "prefix=box/",
            "prefix=pub/../",
            "key=box/other",
            "key=box/pub/",
            "deleted",
            "salvage",
            "versions",
            "list-type=2",
            "after=a",
            "marker=../",
            "delimiter=/",
            "uploads",
            "uploadId=" + upload,
            "partNumber=1",
            "policy",
            "acl",
            "delete",
            "forever",
            "dry_run",
            "signature=1");
    return any(random, STARTS)
        + Stream.generate(() -> any(random, STEPS))
            .limit(random.nextInt(3))
            .collect(Collectors.joining())
        + Stream.generate(() -> any(random, parameters))
            .limit(random.nextInt(3))
            .collect(Collectors.joining("&", "?", ""));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void byAnyPathHostEncodingOrMethod(boolean isListed) {
    change("PUT", "/kv:public?prefix=box/pub/&list=" + isListed, "");
    String before = server.root().basic("GET", "/kv", "").text();
    List<RawClient> nodes = server.nodes();
    Random random = new Random(Effort.seed());
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < Effort.times(4_000); i++) {
      String method = random.nextInt(4) == 0 ? any(random, METHODS) : "GET";
      String target = target(random);
      String[] fields = {"Host: " + any(random, HOSTS), any(random, FIELDS)};
      Reply reply = any(random, nodes).sendText(method, target, "", fields);
      String request = method + " " + target + " " + List.of(fields);
      assertThat(reply.text()).as("%s", request).doesNotContain(PRIVATE, "<Part>", "<Upload>");
      assertThat(reply.status())
          .as("%s", request)
          .isNotEqualTo(500)
          .isGreaterThanOrEqualTo(Set.of("GET", "HEAD", "OPTIONS").contains(method) ? 200 : 400);
      Stream.of("meow", "unlinked").filter(reply.text()::contains).forEach(seen::add);
    }
    assertThat(seen).isEqualTo(isListed ? Set.of("meow", "unlinked") : Set.of("meow"));
    assertThat(server.root().basic("GET", "/kv", "").text()).isEqualTo(before);
  }

  @Test
  void aChangeHoldsOnAllNodesAtOnceAndHidesNoRoute() {
    change("PUT", "/kv/tokens/a/page.html", "<script></script>");
    for (RawClient node : server.nodes()) {
      SigningClient admin = new SigningClient(node, ServerProcess.USER, ServerProcess.PASSWORD);
      for (String target : List.of("/kv/tokens/a/page.html", "/tokens/a/page.html")) {
        assertThat(admin.basic("PUT", "/kv:public?prefix=tokens/&list", "").status())
            .isEqualTo(204);
        Reply page = node.send("GET", target);
        assertThat(page.header("Access-Control-Allow-Origin")).isEqualTo("*");
        assertThat(page.header("Content-Security-Policy"))
            .startsWith("sandbox")
            .doesNotContain("allow-scripts");
        assertThat(server.client().send("GET", "/tokens").text())
            .contains("<Key>a/page.html</Key>")
            .doesNotContain(PRIVATE);
        assertThat(server.root().basic("GET", "/tokens", "").text()).contains(PRIVATE);
        assertThat(admin.basic("DELETE", "/kv:public?prefix=tokens/a/", "").status())
            .isEqualTo(409);
        assertThat(admin.basic("DELETE", "/kv:public?prefix=tokens/", "").status()).isEqualTo(204);
        assertThat(node.send("GET", target).status()).isIn(401, 403);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "box", ".s3/", "box/*/"})
  void otherPrefixesAreRefused(String prefix) {
    assertThat(server.root().basic("PUT", "/kv:public?prefix=" + prefix, "").status())
        .isEqualTo(400);
  }
}
