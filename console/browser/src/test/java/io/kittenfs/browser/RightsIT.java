package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** A user can use each right that the console gives, and learns why something is refused. */
@NeedsChromium
class RightsIT extends OwnStore {
  private static final String PASSWORD = "a long password";
  private static final List<String> READ = List.of("list", "get");

  /** Returns the user's id. */
  private static String addUser(String name, Map<String, List<String>> verbsByPrefix) {
    List<?> grants =
        verbsByPrefix.entrySet().stream()
            .map(it -> Map.of("prefix", it.getKey(), "actions", it.getValue()))
            .toList();
    return send(
            "POST",
            "/tokens",
            WireJson.text(
                Map.of("name", name, "access_key", name, "password", PASSWORD, "grants", grants)))
        .json()
        .path("id")
        .asText();
  }

  @Test
  void aUserWithABucketSendsToAnotherAndSeesNoThird(@TempDir Path directory) throws IOException {
    List.of("own", "inbox", "secret").forEach(name -> send("PUT", "/kv/" + name + "/a", "meow"));
    addUser("anna", Map.of("own/", READ, "inbox/", List.of("put")));
    page.logIn("anna", PASSWORD);
    page.awaitNames("own");
    page.open("keys/secret/");
    page.awaitText("You may not see what is here");

    page.open("keys/inbox/");
    page.awaitText("They go to inbox/.");
    assertThat(page.texts("nav a")).contains("Objects", "Send files");
    page.find("#files").sendKeys(Files.writeString(directory.resolve("scan"), "purr").toString());
    page.awaitText("Stored 1 object.");
    assertThat(send("GET", "/kv/inbox/scan", "").text()).isEqualTo("purr");
  }

  @Test
  void aUserWhoMayUploadEverywhereNamesTheBucket() {
    addUser("bea", Map.of("", List.of("put")));
    page.logIn("bea", PASSWORD);
    page.find("main input").sendKeys("post", Keys.ENTER);
    page.awaitText("They go to post/.");
  }

  @Test
  void aFolderInsideABucketIsTakenAlone() {
    String id =
        addUser(
            "cleo",
            Map.of("family/", READ, "family/cleo/", List.of("list", "get", "put", "delete")));
    page.logIn(GuardedRoutes.SECRET);
    page.open("access/" + id);
    page.press("Take family/cleo/");
    page.press("Take");
    page.awaitText("cleo may now read family/.");
  }

  @Test
  void aRefusedUserLeavesNoBucketAndAnAdminNeedsNone() {
    send(
        "POST",
        "/tokens",
        WireJson.text(
            Map.of(
                "name",
                "other",
                "access_key",
                "dora",
                "secret_key",
                PASSWORD,
                "rights",
                List.of("read"))));
    page.logIn(GuardedRoutes.SECRET);
    page.open("access");
    page.press("Add a user");
    page.type("dora", Keys.TAB, PASSWORD);
    page.fill("Quota", "1MB");
    page.confirmWith(GuardedRoutes.SECRET);
    page.awaitText("access key");
    assertThat(get("/kv:buckets").findValuesAsText("name")).doesNotContain("dora");

    page.fill("Name", "dora2");
    page.find("dialog[open] option[value=admin]").click();
    page.confirmWith(GuardedRoutes.SECRET);
    page.find("[aria-label='Manage dora2']");
    assertThat(get("/kv:buckets").findValuesAsText("name")).doesNotContain("dora", "dora2");
  }

  @Test
  void theLoginPageNamesItsReason() {
    String id = addUser("emma", Map.of("emma/", READ));
    page.logIn("emma", PASSWORD);
    send("POST", "/tokens/" + id + "/change", "{\"disabled\": true}");
    send("POST", "/tokens/" + id + "/change", "{\"disabled\": false}");
    page.browser().executeScript("location.hash = '#/buckets'");
    page.awaitText("This login has ended");

    page.find(".login input").sendKeys("emma", Keys.TAB, "a wrong password", Keys.ENTER);
    page.awaitText("The name or the password is wrong");
  }

  @Test
  void aRefusedLinkWasNotOpened() {
    String id = addUser("fay", Map.of("kept/", READ, "taken/", READ));
    List<JsonNode> links =
        Stream.of("taken/a", "kept/a")
            .map(key -> {
              send("PUT", "/kv/" + key, "meow");
              return store
                  .master()
                  .sendText(
                      "POST",
                      "/tokens/links",
                      WireJson.text(Map.of("key", key, "method", "GET", "ttl", "1h")),
                      GuardedRoutes.bearer("fay:" + PASSWORD))
                  .json();
            })
            .toList();
    send("POST", "/tokens/" + id + "/change", "{\"take\": [\"taken/\"]}");

    assertThat(
            links.stream().map(it -> store.master().send("GET", it.path("url").asText()).status()))
        .containsExactly(403, 200);
    // Uses are reported in their order.
    assertThat(
            await()
                .until(
                    () -> get("/tokens/links").findParents("last_used_on"),
                    used -> used.stream().anyMatch(it -> it.path("key").asText().equals("kept/a"))))
        .hasSize(1);
    page.logIn("fay", PASSWORD);
    page.open("links");
    page.press("Show the link to taken/a");
    page.awaitText("This link is suspended");
  }
}
