package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A password is stored as a hash and works everywhere but in S3. A login that has ended stays so.
 */
class PasswordsAndLoginsIT {
  private static final String LOGIN = "/ui/login/session";

  @TempDir private Path directory;
  @AutoClose private SmallStore store;

  @BeforeEach
  void start() {
    store = new SmallStore(directory, Map.of());
    store.master().sendText("PUT", "/kv/box/a", "meow", SmallStore.SECRET);
  }

  private Reply post(Map<String, ?> token) {
    return store.master().sendText("POST", "/tokens", WireJson.text(token), SmallStore.SECRET);
  }

  private String addAnn(String password) {
    Reply made =
        post(
            Map.of(
                "name",
                "ann",
                "access_key",
                "ann",
                "password",
                password,
                "rights",
                List.of("read", "write"),
                "prefixes",
                List.of("box/")));
    assertThat(made.status()).as(made.text()).isEqualTo(201);
    return made.json().path("id").asText();
  }

  private void setPassword(String id, Map<String, ?> body) {
    assertThat(
            store
                .master()
                .sendText(
                    "PUT", "/tokens/" + id + "/password", WireJson.text(body), SmallStore.SECRET)
                .status())
        .isEqualTo(204);
  }

  private static String ann(String password) {
    return "Authorization: Basic "
        + Base64.getEncoder().encodeToString(("ann:" + password).getBytes(StandardCharsets.UTF_8));
  }

  private int listByS3(String password) {
    return new SigningClient(store.master(), "ann", password).s3("GET", "/box", "").status();
  }

  @Test
  void aPasswordWorksButIsNotStored() throws IOException {
    String id = addAnn("first-password");
    String key = store.key(ann("first-password"));

    assertThat(
            Stream.of(
                    ann("first-password"),
                    GuardedRoutes.bearer("ann:first-password"),
                    ann("first-passwort"))
                .map(store::rights))
        .containsExactly("read,write", "read,write", "401");
    assertThat(listByS3("first-password")).isEqualTo(403);

    setPassword(id, Map.of("password", "zw\u00f6lf: second-password "));
    assertThat(store.rights(ann("first-password"))).isEqualTo("401");
    assertThat(store.master().send("GET", "/tokens", SmallStore.SECRET).text())
        .doesNotContain("salt");
    store.restart(Map.of());

    assertThat(Stream.of(key, ann("zwo\u0308lf: second-password ")).map(store::rights))
        .containsOnly("read,write");
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
            .doesNotContain("first-password", "second-password");
      }
    }
  }

  @Test
  void aPasswordIsAKeyForS3OnlyOnRequest() {
    String id = addAnn("first-password");
    assertThat(store.rights(ann("first-password"))).isEqualTo("read,write");

    setPassword(id, Map.of("password", "second-password", "login_only", false));
    assertThat(listByS3("second-password")).isEqualTo(200);
    assertThat(store.rights(ann("first-password"))).isEqualTo("401");

    setPassword(id, Map.of("password", "second-password"));
    assertThat(listByS3("second-password")).isEqualTo(403);

    store
        .admin()
        .sendEncrypted("PUT", "add-user?accessKey=ann", "{\"secretKey\": \"third-password\"}");
    assertThat(listByS3("third-password")).isEqualTo(200);
  }

  @Test
  void aNewPasswordOpensEachKindOfRoute() {
    String id = addAnn("a-password");
    assertThat(store.worker().sendText("PUT", "/kv/box/b", "purr", ann("a-password")).status())
        .isEqualTo(201);
    for (String request :
        List.of(
            "GET /kv/box/a",
            "DELETE /kv/box/b",
            "GET /kv/box/a?wait=1s",
            "GET /kv?prefix=box/",
            "GET /kv:changes?prefix=box/",
            "GET /kv:zip?prefix=box/",
            "GET /map")) {
      setPassword(id, Map.of("password", "for " + request));
      int space = request.indexOf(' ');
      Reply reply =
          store
              .worker()
              .send(
                  request.substring(0, space), request.substring(space + 1), ann("for " + request));

      assertThat(reply.status()).as("%s: %s", request, reply.text()).isBetween(200, 204);
    }
  }

  /** With a slow hash for each request, most of these would wait too long and be refused. */
  @Test
  void onlyTheFirstRequestNeedsTheHash() throws Exception {
    addAnn("a-password");
    Callable<Integer> read =
        () -> new RawClient(store.port()).send("GET", "/kv/box/a", ann("a-password")).status();
    assertThat(read.call()).isEqualTo(200);

    ExecutorService clients = Executors.newFixedThreadPool(48);
    try {
      assertThat(clients.invokeAll(Collections.nCopies(480, read)))
          .map(Future::get)
          .containsOnly(200);
    } finally {
      clients.shutdownNow();
    }
  }

  @Test
  void guessesAreLimited() {
    addAnn("a-password");

    assertThat(
            Stream.generate(
                    () -> store.master().send("GET", "/whoami", ann("wrong-password")).status())
                .limit(300))
        .contains(401, 503);
  }

  @Test
  void aUserGetsOnlyTheBucketsThatAreNamed() {
    assertThat(
            post(Map.of(
                    "name",
                    "ann",
                    "access_key",
                    "ann",
                    "password",
                    "a-password",
                    "rights",
                    List.of("read")))
                .text())
        .contains("only the buckets that you name");
  }

  @Test
  void aLogoutEndsThatLoginOnEveryNodeAndNoOther() {
    String user = store.addUser("bob", Map.of("rights", List.of("read", "safe_write")));
    List<String> owners =
        List.of(
            user,
            store.key(user),
            SmallStore.SECRET,
            GuardedRoutes.bearer(ServerProcess.USER + ":" + ServerProcess.PASSWORD));
    List<String> ended = owners.stream().map(store::session).toList();
    List<String> others = owners.stream().map(store::session).toList();

    assertThat(ended)
        .map(it -> store.master().send("DELETE", LOGIN, it).status())
        .containsOnly(204);

    assertThat(ended).map(store::rights).containsOnly("401");
    assertThat(owners)
        .map(it -> store.master().send("DELETE", LOGIN, it).status())
        .containsOnly(400);
    store.restart(Map.of());
    assertThat(ended).map(store::rights).containsOnly("401");
    assertThat(others).map(store::rights).doesNotContain("401");
    assertThat(store.master().send("GET", "/tokens", SmallStore.SECRET).json()).hasSize(2);
  }

  @Test
  void enablingAUserRevivesNoLogin() {
    String user = store.addUser("bob", Map.of("rights", List.of("read")));
    String key = store.key(user);
    String id = store.id(user);

    for (boolean byMc : List.of(false, true)) {
      List<String> logins = List.of(store.session(user), store.session(key));
      assertThat(logins).map(store::rights).containsOnly("read");
      if (byMc) {
        store.admin().send("PUT", "set-user-status?status=disabled&accessKey=bob", "");
      } else {
        store.change(SmallStore.SECRET, id, Map.of("disabled", true));
      }
      store.change(SmallStore.SECRET, id, Map.of("disabled", false));

      assertThat(logins).map(store::rights).containsOnly("401");
      assertThat(List.of(user, key)).map(store::rights).containsOnly("read");
    }
  }
}
