package io.kittenfs.app.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.app.TestServer;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A public folder is a web site for browsers, and stays a folder of keys for programs. */
class SitesTest {
  private static final String HTML = "Accept: text/html,*/*;q=0.8";
  private static final String ADMIN = GuardedRoutes.bearer(GuardedRoutes.SECRET);
  @AutoClose private static TestServer server;
  private static RawClient client;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    server = new TestServer(data, 0, TestServer.GUARDED);
    client = server.master();
    for (String key :
        List.of(
            "site/index.html",
            "site/404.html",
            "site/about/index.html",
            "site/a:%20b/index.html",
            "site/both",
            "site/both/index.html",
            "site/pictures/cat",
            "half/404.html",
            "half/open/page",
            "half/closed/index.html",
            "listed/404.html",
            "listed/files/cat")) {
      assertThat(client.sendText("PUT", "/kv/" + key, "text of " + key, ADMIN).status())
          .isEqualTo(201);
    }
    for (String folder : List.of("site/", "half/open/", "listed/&list=true")) {
      assertThat(client.send("PUT", "/kv:public?prefix=" + folder, ADMIN).status()).isLessThan(300);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "site/, 200, text of site/index.html",
    "site/about/, 200, text of site/about/index.html",
    "site/both, 200, text of site/both",
    "site/none, 404, text of site/404.html",
    "site/deep/down/, 404, text of site/404.html",
    "site/pictures, 404, text of site/404.html",
    "site/pictures/, 404, text of site/404.html",
    "listed/files/, 200, ./cat",
    "listed/none/, 404, text of listed/404.html",
    "half/open/none, 404, Not Found",
    "half/closed, 401, Unauthorized"
  })
  void aBrowserGetsOnlyPublicPages(String key, int status, String text) {
    Reply page = client.send("GET", "/kv/" + key, HTML);
    assertThat(page.status()).isEqualTo(status);
    assertThat(page.text()).contains(text);
    assertThat(client.send("HEAD", "/kv/" + key, HTML).status()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({"about, ./about/", "about?from=mail, ./about/?from=mail", "a:%20b, ./a:%20b/"})
  void aFolderGetsItsSlash(String name, String location) {
    Reply moved = client.send("GET", "/kv/site/" + name, HTML);
    assertThat(moved.status()).isEqualTo(302);
    assertThat(moved.header("Location")).isEqualTo(location);
  }

  @Test
  void thePageForMissingOnesIsWholeAndRunsNoScripts() {
    Reply page = client.send("GET", "/kv/site/none", HTML, "Range: bytes=0-1", "If-None-Match: *");
    assertThat(page.status()).isEqualTo(404);
    assertThat(page.text()).isEqualTo("text of site/404.html");
    assertThat(page.header("Content-Security-Policy")).contains("sandbox");
  }

  @ParameterizedTest
  @ValueSource(strings = {"site/", "site/about", "site/none"})
  void aProgramGetsAProblem(String key) {
    assertThat(client.send("GET", "/kv/" + key, "Accept: */*").json().path("status").asInt())
        .isEqualTo(404);
  }
}
