package io.kittenfs.master;

import static io.kittenfs.access.http.GuardedRoutes.SECRET;
import static io.kittenfs.access.http.GuardedRoutes.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.http.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class TokensTest {
  private static final List<String> NONSENSE =
      List.of(
          "",
          "[]",
          "{}",
          "{'rights': ['read']}",
          "{'name': 'ci'}",
          "{'name': 'ci', 'rights': []}",
          "{'name': 'ci', 'rights': ['reed']}",
          "{'name': 'ci', 'rights': [null]}",
          "{'name': 'c i', 'rights': ['read']}",
          "{'name': 'c\\n', 'rights': ['read']}",
          "{'name': 'ci', 'rights': ['read'], 'prefix': 'photos/'}",
          "{'name': 'ci', 'rights': ['read'], 'prefixes': null}",
          "{'name': 'ci', 'rights': ['read'], 'ttl': null}",
          "{'name': 'ci', 'rights': ['read'], 'rights': ['admin']}",
          "{'name': 'a', 'rights': ['read']}{'name': 'b', 'rights': ['read']}",
          "{'name': 'a', 'rights': ['read']} more",
          "{'name': 'ci', 'rights': ['read'], 'prefixes': []}",
          "{'name': 'ci', 'rights': ['read'], 'prefixes': ['']}",
          "{'name': 'ci', 'rights': ['admin'], 'prefixes': ['photos/']}",
          "{'name': 'ci', 'rights': ['read'], 'ttl': '30'}",
          "{'name': 'ci', 'rights': ['read'], 'ttl': '0s'}",
          "{'name': 'ci', 'rights': ['read'], 'ttl': '999999999d'}");

  private static final String ALL =
      "{\"name\": \"ci\", \"rights\": [\"read\", \"write\"], \"prefixes\": [\"photos/\"], \"ttl\":"
          + " \"30d\"}";

  @TempDir Path data;

  @RegisterExtension
  final MasterFixture master = new MasterFixture(() -> data.resolve("one")).guarded();

  private Reply create(String wanted) {
    return master.client().sendText("POST", "/tokens", wanted, bearer(SECRET));
  }

  private Reply send(String method, String path) {
    return master.client().send(method, path, bearer(SECRET));
  }

  private int statusFor(String token) {
    return master.client().send("GET", "/map", bearer(token)).status();
  }

  @Test
  void aTokenIsShownOnce() {
    JsonNode made = create(ALL).json();
    String token = made.path("token").asText();

    assertThat(token).matches("kfs_[A-Za-z0-9_-]{43}");
    assertThat(made.path("name").asText()).isEqualTo("ci");
    assertThat(made.path("expires_at").asText()).isNotEmpty();

    JsonNode listed = send("GET", "/tokens").json().path(0);
    assertThat(statusFor(token)).isEqualTo(200);
    Set<String> names = new HashSet<>();
    listed.fieldNames().forEachRemaining(names::add);
    assertThat(names)
        .containsExactlyInAnyOrder(
            "id",
            "name",
            "kind",
            "rights",
            "own_rights",
            "may",
            "prefixes",
            "created_at",
            "expires_at");
    assertThat(listed.path("rights").toString()).isEqualTo("[\"read\",\"write\"]");
    for (String path : new String[] {"/map", "/workers", "/stats", "/"}) {
      assertThat(send("GET", path).text()).doesNotContain(listed.path("id").asText(), "photos/");
    }
  }

  @Test
  void aTokenThatIsDeletedOpensNothing() {
    JsonNode made = create("{\"name\": \"ci\", \"rights\": [\"read\"]}").json();
    String path = "/tokens/" + made.path("id").asText();

    assertThat(send("DELETE", path).status()).isEqualTo(204);

    assertThat(statusFor(made.path("token").asText())).isEqualTo(401);
    assertThat(send("DELETE", path).status()).isEqualTo(404);
    assertThat(send("GET", "/tokens").text()).isEqualTo("[]\n");
  }

  @Test
  void tokensStayWhenTheMasterIsClearedClosedOrStartedAgain() {
    String token =
        create("{\"name\": \"ci\", \"rights\": [\"read\"]}").json().path("token").asText();

    assertThat(send("DELETE", "/clear").status()).isEqualTo(200);
    assertThat(statusFor(token)).isEqualTo(200);
    send("POST", "/close");
    assertThat(statusFor(token)).isEqualTo(503);
    master.restart(data.resolve("one"));
    assertThat(statusFor(token)).isEqualTo(200);
  }

  @Test
  void whatMakesNoSenseMakesNoToken() {
    for (String wanted : NONSENSE) {
      Reply reply = create(wanted.replace('\'', '"'));

      assertThat(reply.status()).as(wanted).isEqualTo(400);
      assertThat(reply.detail()).as(wanted).isNotBlank();
    }
    assertThat(send("GET", "/tokens").text()).isEqualTo("[]\n");
  }

  @Test
  void whereEverybodyMayDoEverythingThereIsNoToken(@TempDir Path other) {
    try (MasterFixture open = new MasterFixture(other)) {
      Answer answer = open.post("/tokens", ALL);
      assertThat(answer.status()).isEqualTo(409);
      assertThat(answer.detail()).contains("--cluster-secret-file");
    }
  }

  @Test
  void theRegistryHasNoTokenOnTheDisk() throws IOException {
    String token = create(ALL).json().path("token").asText();
    master.close();

    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1))
            .as("%s", file)
            .doesNotContain(token.substring(4), GuardedRoutes.SECRET);
      }
    }
  }
}
