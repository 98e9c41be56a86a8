package io.kittenfs.browser;

import static io.kittenfs.access.http.GuardedRoutes.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.kittenfs.http.RawClient;
import io.kittenfs.kv.DescribedRoutes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;

/**
 * A page of another site cannot change or load anything private here, even if it sends requests
 * through a browser that knows a token with all rights.
 */
@NeedsChromium
class ForeignPagesIT {
  /** The GET routes that change something. */
  private static final List<String> CHANGING_GETS =
      List.of("GET /add_worker", "GET /clone/{index}", "GET /close");

  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.guarded();

  private static SmallCluster cluster;
  private static Chromium browser;
  private static HttpServer otherSite;
  private static String token;

  @BeforeAll
  static void start() throws IOException {
    cluster = SETUP.cluster();
    browser = SETUP.browser();
    token = cluster.token();
    cluster.put("kept", "as it is", bearer(token));
    assertThat(cluster.worker().sendText("PUT", "/put/own", "too", bearer(token)).status())
        .isEqualTo(201);
    otherSite = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    otherSite.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().add("Content-Type", "text/html");
          exchange.sendResponseHeaders(200, 0);
          exchange.close();
        });
    otherSite.start();
    for (RawClient node : nodes()) {
      browser.get("http://me:" + token + "@localhost:" + node.port() + "/kv/");
      assertThat(browser.findElement(By.tagName("table")).getText()).contains("kept");
    }
  }

  @AfterAll
  static void stop() {
    otherSite.stop(0);
  }

  private static List<RawClient> nodes() {
    return List.of(cluster.master(), cluster.worker());
  }

  /** The routes of a node with these methods, with a value for each path parameter. */
  private static Stream<String> routes(RawClient node, String methods) throws IOException {
    String kind = node.port() == cluster.master().port() ? "master" : "worker";
    return DescribedRoutes.of(kind).stream()
        .filter(route -> route.matches("(" + methods + ") .*") || CHANGING_GETS.contains(route))
        .map(route -> route.replace("{key}", "kept").replaceAll("\\{\\w+}", "0"));
  }

  /** The stored data and the state of the nodes. */
  private static List<String> state() {
    return Stream.of("/", "/tokens", "/kv", "/get?key=own", "/getindex")
        .flatMap(path -> nodes().stream().map(node -> node.send("GET", path, bearer(token)).text()))
        // Late heartbeats and free space are not the effect of a request.
        .map(text ->
            text.replaceAll(
                "\"request_id\":\"\\w+\"|\"workers\":\\{[^}]*}|\"(usable|undo_room)_bytes\":\\d+",
                ""))
        .toList();
  }

  @Test
  void aFormIsRefused() throws IOException {
    List<String> before = state();
    for (RawClient node : nodes()) {
      for (String route : routes(node, "POST").toList()) {
        String[] methodAndPath = route.split(" ", 2);
        browser.get("http://localhost:" + otherSite.getAddress().getPort());
        browser.executeScript(
            """
            const form = document.createElement('form');
            form.method = arguments[0];
            form.action = arguments[1];
            document.body.append(form);
            form.submit();
            """,
            methodAndPath[0],
            "http://localhost:" + node.port() + methodAndPath[1]);
        assertThat(browser.findElement(By.tagName("pre")).getText())
            .as(route)
            .contains("\"status\":403");
      }
    }
    assertThat(state()).isEqualTo(before);
  }

  @Test
  void onlyAPublicObjectLoadsAsAScript() {
    RawClient node = cluster.master();
    List<String> keys = List.of("notes/private.js", "notes/public/a.js");
    for (String key : keys) {
      node.sendText(
          "PUT", "/kv/" + key, "var loaded = 1", "Content-Type: text/javascript", bearer(token));
    }
    node.send("PUT", "/kv:public?prefix=notes/public/", bearer(token));
    browser.get("http://localhost:" + otherSite.getAddress().getPort());

    assertThat(keys)
        .map(key ->
            browser.executeAsyncScript(
                """
                const [src, done] = arguments;
                document.body.append(Object.assign(document.createElement('script'),
                    {src, onload: () => done('loaded'), onerror: () => done('refused')}));
                """,
                "http://localhost:" + node.port() + "/kv/" + key))
        .containsExactly("refused", "loaded");
  }

  @Test
  void aScriptIsRefused() throws IOException {
    List<String> before = state();
    browser.get("http://localhost:" + otherSite.getAddress().getPort());
    for (RawClient node : nodes()) {
      for (String route : routes(node, "POST|PUT|PATCH|DELETE").toList()) {
        String[] methodAndPath = route.split(" ", 2);
        for (String mode : List.of("cors", "no-cors")) {
          Object answer =
              browser.executeAsyncScript(
                  """
                  const [method, url, mode, done] = arguments;
                  const body = method == 'GET' ? null : '{}';
                  fetch(url, {method, mode, body, credentials: 'include'})
                      .then(answer => done(answer.type), () => done('refused'));
                  """,
                  methodAndPath[0],
                  "http://localhost:" + node.port() + methodAndPath[1],
                  mode);
          // An opaque response hides everything from the page, even its status.
          assertThat(answer).as(route).isIn("refused", "opaque");
        }
      }
    }
    assertThat(state()).isEqualTo(before);
  }
}
