package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.GuardedRoutes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user manages their own keys, as far as an admin lets them. */
class OwnKeysIT {
  @TempDir private Path directory;
  @AutoClose private SmallStore store;

  @BeforeEach
  void start() throws IOException {
    store = new SmallStore(directory, Map.of());
  }

  private static int setStatus(AdminClient sender, String status) {
    return sender
        .sendEncrypted(
            "POST", "update-service-account?accessKey=key", "{\"newStatus\": \"" + status + "\"}")
        .status();
  }

  @Test
  void aKeyThatAnAdminDisabledStaysSo() {
    store.addUser("ann", Map.of("rights", List.of("read")));
    AdminClient ann = new AdminClient(new SigningClient(store.master(), "ann", "a-password"));
    ann.sendEncrypted(
        "PUT", "add-service-account", "{\"accessKey\": \"key\", \"secretKey\": \"its-secret\"}");
    String key = GuardedRoutes.bearer("key:its-secret");
    String id = store.id(key);
    assertThat(
            List.of(
                setStatus(ann, "off"),
                setStatus(ann, "on"),
                setStatus(ann, "off"),
                setStatus(store.admin(), "off")))
        .containsOnly(204);

    assertThat(
            List.of(
                setStatus(ann, "off"),
                setStatus(ann, "on"),
                ann.send("DELETE", "delete-service-account?accessKey=key", "").status(),
                ann.user().basic("DELETE", "/ui/own/keys/" + id, "").status()))
        .containsOnly(403);
    assertThat(store.rights(key)).isEqualTo("401");

    assertThat(setStatus(store.admin(), "on")).isEqualTo(204);
    assertThat(store.rights(key)).isEqualTo("read");
  }

  @Test
  void theNotesOfAKeyCannotMakeItAnythingElse() {
    store.addUser("ann", Map.of("rights", List.of("read")));
    AdminClient ann = new AdminClient(new SigningClient(store.master(), "ann", "a-password"));
    ann.sendEncrypted(
        "PUT",
        "add-service-account",
        """
        {"accessKey": "key", "secretKey": "its-secret", "name": "subject", "subject": "x",
         "link": "GET", "jwt:sub": "x", "kind": "user", "notes": {"disabledByOwner": "true"}}
        """);
    String key = GuardedRoutes.bearer("key:its-secret");
    assertThat(store.rights(key)).isEqualTo("read");

    AdminClient asKey = new AdminClient(new SigningClient(store.master(), "key", "its-secret"));
    assertThat(asKey.sendEncrypted("PUT", "add-service-account", "{}").status()).isEqualTo(403);
    assertThat(setStatus(store.admin(), "off")).isEqualTo(204);
    assertThat(setStatus(ann, "on")).isEqualTo(403);
  }

  @Test
  void aUserSeesAndDeletesOnlyTheirOwnKeys() {
    String ann = store.addUser("ann", Map.of("rights", List.of("read")));
    String bob = store.addUser("bob", Map.of("rights", List.of("read")));
    String key = store.key(ann);
    String path = "/ui/own/keys/" + store.id(key);
    String session =
        GuardedRoutes.bearer(
            store.master().send("POST", "/ui/login/session", ann).json().path("token").asText());

    assertThat(store.master().send("GET", "/ui/own/keys", session).json().findValuesAsText("name"))
        .containsExactly("ann/laptop");
    assertThat(store.makeKey(session, "{\"name\": \"a\"}").text()).contains("A session cannot");
    assertThat(
            store.makeKey(bob, "{\"name\": \"a\", \"parent\": \"" + store.id(ann) + "\"}").status())
        .isEqualTo(400);
    assertThat(store.master().send("GET", "/ui/own/keys", bob).json()).isEmpty();
    assertThat(store.master().send("DELETE", path, bob).status()).isEqualTo(404);
    assertThat(store.master().send("DELETE", path, ann).status()).isEqualTo(204);
    assertThat(store.rights(key)).isEqualTo("401");
  }
}
