package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.http.Reply;
import io.kittenfs.http.request.KeyPath;
import io.kittenfs.wire.WireJson;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shared links are listed for those whom they concern, and each ends by itself. */
class SharedLinksIT {
  private static final String CAT = "photos/a cat ä?.jpg";

  @AutoClose private SmallStore store;
  private String ann;

  @BeforeEach
  void start(@TempDir Path directory) {
    store = new SmallStore(directory, Map.of());
    for (String key : List.of(CAT, CAT + "2", "private/a")) {
      store.master().sendText("PUT", KeyPath.target(key), "meow", SmallStore.SECRET);
    }
    ann = store.addUser("ann", Map.of("rights", List.of("read"), "prefixes", List.of("photos/")));
  }

  private JsonNode link(String credentials, String key) {
    Reply made = store.share(credentials, key, "30d");
    assertThat(made.status()).as(made.text()).isEqualTo(201);
    return made.json();
  }

  /** The status at both nodes, which must agree. */
  private int open(JsonNode link) {
    int status = store.master().send("GET", link.path("url").asText()).status();
    assertThat(store.worker().send("GET", link.path("url").asText()).status()).isEqualTo(status);
    return status;
  }

  private int withdraw(String credentials, JsonNode link) {
    return store
        .master()
        .send("DELETE", "/tokens/links/" + link.path("id").asText(), credentials)
        .status();
  }

  private JsonNode listed(String credentials) {
    return store.master().send("GET", "/tokens/links", credentials).json();
  }

  @Test
  void aWithdrawnLinkEndsAloneAndForGood() {
    JsonNode signed =
        store
            .master()
            .sendText(
                "POST",
                "/kv:sign",
                WireJson.text(Map.of("key", CAT, "method", "GET", "ttl", "1h")),
                ann)
            .json();
    List<JsonNode> links =
        List.of(
            link(ann, CAT),
            link(ann, CAT),
            link(ann, "photos/"),
            link(SmallStore.SECRET, "photos/"),
            signed);

    assertThat(links).map(this::open).containsOnly(200);
    assertThat(List.of(withdraw(ann, links.get(0)), withdraw(ann, links.get(2)))).containsOnly(204);
    assertThat(links).map(this::open).containsExactly(403, 200, 403, 200, 200);
    store.restart(Map.of());
    assertThat(links).map(this::open).containsExactly(403, 200, 403, 200, 200);
    assertThat(listed(ann).findValuesAsText("url"))
        .containsExactly(links.get(1).path("url").asText());
  }

  @Test
  void aLinkOpensNothingElse() {
    String url = link(ann, CAT).path("url").asText();

    assertThat(store.master().send("GET", url.replace("?token", "2?token")).status())
        .isEqualTo(403);
    assertThat(store.master().send("DELETE", url).status()).isEqualTo(403);
    assertThat(store.share(ann, "private/a", "1h").status()).isEqualTo(403);
    assertThat(store.share(ann, "private/", "1h").status()).isEqualTo(403);
    assertThat(store.share(ann, CAT, "91d").status()).isEqualTo(400);
    assertThat(
            store
                .master()
                .sendText(
                    "POST",
                    "/tokens/links",
                    "{\"key\": \"a\", \"method\": \"PUT\", \"ttl\": \"1h\"}",
                    SmallStore.SECRET)
                .status())
        .isEqualTo(400);
  }

  @Test
  void onlyOwnersAndAdminsSeeAndWithdrawALink() {
    String bob = store.addUser("bob", Map.of("rights", List.of("read", "write")));
    String key = store.key(ann);
    JsonNode ofAnn = link(ann, CAT);
    JsonNode ofKey = link(key, CAT);

    assertThat(listed(bob)).isEmpty();
    assertThat(listed(key).findValuesAsText("shared_by")).containsExactly("ann/laptop");
    assertThat(listed(ann).findValuesAsText("shared_by"))
        .containsExactlyInAnyOrder("ann", "ann/laptop");
    assertThat(List.of(withdraw(bob, ofAnn), withdraw(key, ofAnn))).containsOnly(404);
    assertThat(List.of(withdraw(ann, ofKey), withdraw(store.session(SmallStore.SECRET), ofAnn)))
        .containsOnly(204);
  }

  @Test
  void aLinkIsNoTokenOrKey() {
    String id = link(ann, CAT).path("id").asText();

    assertThat(store.master().send("GET", "/tokens", SmallStore.SECRET).text()).doesNotContain(id);
    assertThat(store.master().send("GET", "/ui/own/keys", ann).json()).isEmpty();
    assertThat(
            store
                .master()
                .send("POST", "/tokens/" + id + "/rotate?overlap=1h", SmallStore.SECRET)
                .status())
        .isEqualTo(404);
    assertThat(
            store
                .admin()
                .sendEncrypted(
                    "POST",
                    "update-service-account?accessKey=" + id,
                    "{\"newSecretKey\": \"its-secret\"}")
                .status())
        .isEqualTo(404);
  }

  @Test
  void aSessionNeitherCreatesNorLearnsALinkThatOutlastsIt() {
    String session = store.session(ann);
    JsonNode brief = link(session, CAT);
    link(ann, CAT);

    assertThat(brief.path("expires_at"))
        .isEqualTo(store.master().send("GET", "/whoami", session).json().at("/session/expires_at"));
    assertThat(listed(session)).hasSize(2);
    assertThat(listed(session).findValuesAsText("url")).containsExactly(brief.path("url").asText());
  }

  @Test
  void aLinkFollowsItsOwner() {
    String id = store.id(ann);
    JsonNode link = link(ann, "photos/");

    store.change(SmallStore.SECRET, id, Map.of("disabled", true));
    assertThat(open(link)).isEqualTo(403);
    assertThat(listed(SmallStore.SECRET).findValuesAsText("suspended")).containsExactly("true");
    store.change(SmallStore.SECRET, id, Map.of("disabled", false));
    assertThat(open(link)).isEqualTo(200);
    JsonNode ofKey = link(store.key(ann), CAT);
    store
        .master()
        .sendText(
            "PUT",
            "/tokens/" + id + "/password",
            "{\"password\": \"another-password\"}",
            SmallStore.SECRET);
    assertThat(List.of(open(link), open(ofKey))).containsOnly(403);
    assertThat(listed(SmallStore.SECRET)).isEmpty();
    assertThat(
            store
                .master()
                .send("GET", link.path("url").asText(), "Accept: text/html,application/xhtml+xml")
                .text())
        .contains("<p>This link does not work");
  }

  @Test
  void aLinkEndsWithTheKeysThatARotationReplaces() {
    String key = store.key(ann);
    JsonNode link = link(key, CAT);

    store
        .master()
        .send("POST", "/tokens/" + store.id(key) + "/rotate?overlap=0s", SmallStore.SECRET);

    assertThat(open(link)).isEqualTo(403);
    assertThat(listed(ann)).isEmpty();
  }
}
