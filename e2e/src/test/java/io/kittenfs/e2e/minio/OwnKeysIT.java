package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.http.Reply;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user manages their own password and keys, as far as an admin lets them. */
class OwnKeysIT {
  @TempDir private Path directory;
  @AutoClose private SmallStore store;

  @BeforeEach
  void start() throws IOException {
    store = new SmallStore(directory, Map.of());
  }

  private String addUser(String name, String field, String password) {
    Reply made =
        store
            .master()
            .sendText(
                "POST",
                "/tokens",
                WireJson.text(
                    Map.of(
                        "name",
                        name,
                        "access_key",
                        name,
                        field,
                        password,
                        "rights",
                        List.of("read"))),
                SmallStore.SECRET);
    assertThat(made.status()).as(made.text()).isEqualTo(201);
    return made.json().path("id").asText();
  }

  private Reply prove(String name, String password) {
    return store
        .master()
        .sendText(
            "POST",
            "/ui/login/password",
            WireJson.text(Map.of("name", name, "password", password)));
  }

  private static int setStatus(AdminClient sender, String status) {
    return sender
        .sendEncrypted(
            "POST", "update-service-account?accessKey=key", "{\"newStatus\": \"" + status + "\"}")
        .status();
  }

  @Test
  void aKeyThatAnAdminDisabledStaysSo() {
    addUser("ann", "secret_key", "a-password");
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
  void aUserSeesAndDeletesOnlyTheirOwnKeys() {
    addUser("ann", "secret_key", "a-password");
    addUser("bob", "secret_key", "b-password");
    String ann = GuardedRoutes.bearer("ann:a-password");
    String bob = GuardedRoutes.bearer("bob:b-password");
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

  @Test
  void aPasswordOfTheConsoleOnlyLogsInAndIsNotStored() throws IOException {
    String id = addUser("ann", "password", "first-password");
    String proof =
        GuardedRoutes.bearer(prove("ann", "first-password").json().path("token").asText());
    String key = store.key(proof);

    assertThat(store.rights(GuardedRoutes.bearer("ann:first-password"))).isEqualTo("401");
    assertThat(
            new SigningClient(store.master(), "ann", "first-password").s3("GET", "/", "").status())
        .isEqualTo(403);
    assertThat(
            store
                .master()
                .sendText(
                    "PUT",
                    "/tokens/" + id + "/password",
                    "{\"password\": \"second-password\", \"login_only\": true}",
                    proof)
                .status())
        .isEqualTo(204);
    assertThat(store.master().send("GET", "/tokens", SmallStore.SECRET).text())
        .doesNotContain("salt");
    store.restart(Map.of());

    assertThat(Stream.of(proof, key).map(store::rights)).containsExactly("401", "read");
    assertThat(prove("ann", "first-password").status()).isEqualTo(204);
    assertThat(prove("ann", "second-password").status()).isEqualTo(201);
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
            .doesNotContain("first-password", "second-password");
      }
    }

    store
        .admin()
        .sendEncrypted("PUT", "add-user?accessKey=ann", "{\"secretKey\": \"third-password\"}");
    assertThat(prove("ann", "second-password").status()).isEqualTo(204);
    assertThat(store.rights(GuardedRoutes.bearer("ann:third-password"))).isEqualTo("read");
  }

  @Test
  void guessesAtTheLoginAreLimited() {
    addUser("ann", "password", "a-password");

    // Passwords that are too short count without being hashed.
    assertThat(Stream.generate(() -> prove("ann", "short").status()).limit(300)).contains(204, 503);
  }
}
