package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.e2e.minio.DescribedRequests.Parameter;
import io.kittenfs.e2e.minio.DescribedRequests.Route;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import io.kittenfs.kv.DescribedRoutes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A read obeys or refuses each parameter of the API. */
class ParametersOfReadsTest {
  /** These GETs change something, and so refuse all unknown parameters. */
  private static final Set<String> CHANGING = Set.of("/clone/{index}", "/add_worker", "/close");

  @AutoClose private static SmallStore store;

  @BeforeAll
  static void start(@TempDir Path directory) {
    store = new SmallStore(directory, Map.of());
    for (String key : List.of("docs/a", "docs/a", "site/style.css")) {
      store.master().sendText("PUT", "/kv/" + key, "meow", SmallStore.SECRET);
    }
    store.master().send("PUT", "/kv:public?prefix=site/", SmallStore.SECRET);
  }

  private static Set<String> queryNames(List<Route> routes) {
    return routes.stream()
        .flatMap(route -> route.parameters().stream())
        .filter(it -> !it.isHeader())
        .map(Parameter::name)
        // Every route with a key in its path also takes it as a parameter.
        .filter(name -> !name.equals("key"))
        .collect(Collectors.toSet());
  }

  @ParameterizedTest
  @ValueSource(strings = {"master", "worker"})
  void eachReadTakesExactlyItsDescribedParameters(String node) throws IOException {
    RawClient client = node.equals("master") ? store.master() : store.worker();
    List<Route> all = DescribedRequests.all();
    List<String> served = DescribedRoutes.of(node);
    List<String> wrong = new ArrayList<>();
    for (Route route : all) {
      if (!route.method().equals("GET")
          || !served.contains("GET " + route.path())
          || CHANGING.contains(route.path())) {
        continue;
      }
      String path =
          route.path().replace("{key}", "docs/a").replace("{name}", "docs").replace("{index}", "0");
      Set<String> own = queryNames(List.of(route));
      for (String name : queryNames(all)) {
        Reply reply = client.send("GET", path + "?" + name + "=0", SmallStore.SECRET);
        boolean isRefused =
            reply.status() == 400 && reply.detail().startsWith("This route does not take");
        if (isRefused == own.contains(name)) {
          wrong.add(path + "?" + name + " " + reply.status());
        }
      }
    }
    assertThat(wrong).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/kv/docs/a?",
        "/kv?key=docs/a&",
        "/kv/site/style.css?",
        "/kv?prefix=docs/&",
        "/kv:zip?prefix=docs/&"
      })
  void thePresentIsNoAnswerToARequestForThePast(String target) {
    String old =
        store
            .master()
            .send("GET", "/kv:versions/docs/a", SmallStore.SECRET)
            .json()
            .findValuesAsText("version")
            .get(1);
    for (String past :
        List.of("version=" + old, "versionId=" + old, "at=2026-01-01T00:00:00Z", "%61t=1h")) {
      Reply reply = store.worker().send("GET", target + past, SmallStore.SECRET);
      assertThat(reply.status()).as(past).isEqualTo(400);
      assertThat(reply.detail()).contains("/kv:versions");
      assertThat(store.worker().send("HEAD", target + past, SmallStore.SECRET).status())
          .isEqualTo(400);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"prefx", "Prefix", "perfix", "prefixes", "prefex"})
  void aMisspelledPrefixDoesNotListAllKeys(String name) {
    for (String route : List.of("/kv", "/kv:zip", "/kv:versions", "/kv:changes")) {
      Reply reply = store.worker().send("GET", route + "?" + name + "=docs/", SmallStore.SECRET);
      assertThat(reply.status()).as(route).isEqualTo(400);
      assertThat(reply.detail()).contains("?prefix=");
    }
  }

  @Test
  void theHistoryOfAKeyTakesTheCursorOfItsLastPage() {
    String first = "/kv:versions?key=docs/a&limit=1";
    JsonNode page = store.worker().send("GET", first, SmallStore.SECRET).json();
    String cursor =
        "&after=%s&after_version=%s"
            .formatted(page.path("next").asText(), page.path("next_version").asText());

    assertThat(
            store.worker().send("GET", first + cursor, SmallStore.SECRET).json().path("versions"))
        .hasSize(1)
        .isNotEqualTo(page.path("versions"));
    assertThat(store.worker().send("GET", first + "&after=other", SmallStore.SECRET).status())
        .isEqualTo(400);
  }

  @Test
  void aPublicPageKeepsItsOwnParameters() {
    assertThat(store.worker().send("GET", "/kv/site/style.css?version=2&name=dark&limit=3").text())
        .isEqualTo("meow");
  }

  @Test
  void foreignParametersAreIgnored() {
    assertThat(
            store.worker().send("GET", "/kv/docs/a?v=2&utm_source=mail", SmallStore.SECRET).text())
        .isEqualTo("meow");
  }
}
