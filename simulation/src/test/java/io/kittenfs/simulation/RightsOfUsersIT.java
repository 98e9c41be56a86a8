package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.http.RawClient;
import io.kittenfs.s3.Operation;
import io.kittenfs.simulation.TokenUser.Target;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.simulation.checks.S3Sample;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The promises of grants, parents, rotation and public uploads, each for every route and every
 * operation of S3.
 */
class RightsOfUsersIT {
  private static final String VALUE = "whiskers";
  private ServedStore store;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    store =
        new ServedStore(
            directory,
            Map.of(
                "KITTEN_MINIO",
                "true",
                "MINIO_ROOT_USER",
                "root",
                "MINIO_ROOT_PASSWORD",
                "a-long-password"));
  }

  @AfterEach
  void stop() throws IOException {
    store.close();
  }

  private JsonNode user(String... actions) {
    return store
        .order(
            "POST",
            "/tokens",
            WireJson.text(
                Map.of(
                    "name",
                    "ann",
                    "access_key",
                    "ann",
                    "secret_key",
                    "a-long-password",
                    "grants",
                    List.of(Map.of("prefix", "box/", "actions", actions)))))
        .json();
  }

  private JsonNode childOf(JsonNode parent) {
    return store
        .order(
            "POST",
            "/tokens",
            WireJson.text(
                Map.of("name", "child", "rights", List.of("admin"), "parent", parent.path("id"))))
        .json();
  }

  /** The child asks for everything, so only the grant of its parent limits it. */
  @ParameterizedTest
  @ValueSource(strings = {"list", "get", "put", "delete", "list,get,put", "list,put,delete"})
  void aChildDoesOnlyWhatTheGrantOfItsParentSays(String actions) throws IOException {
    store.order("POST", "/kv:buckets/box?versioning=enabled", "");
    store.order("POST", "/kv:buckets/other", "");
    store.store("box/sibling", "");
    TokenUser child = store.user(childOf(user(actions.split(",", -1))));
    Target foreign = store.store("other/a", VALUE);
    Set<String> seen = new TreeSet<>();
    int number = 0;
    for (String request : child.allRequests()) {
      assertThat(child.send(request, foreign).text()).as(request).doesNotContain(VALUE);
      for (int round = 0; round < 3; round++) {
        Target target = store.store("box/x" + number++ + "x", VALUE);
        String answer = child.send(request, target).text();
        Reply after = store.send(store.nodes().get(0), "GET", "/kv/" + target.key(), "");
        Map.of(
                "list",
                answer.contains("sibling"),
                "get",
                answer.contains(VALUE),
                "put",
                after.status() == 200 && !after.text().equals(VALUE),
                "delete",
                after.status() == 404 || !store.history(target.key()).contains(target.id()))
            .forEach(
                (action, isDone) -> {
                  if (isDone) {
                    assertThat(actions).as(request).contains(action);
                    seen.add(action);
                  }
                });
      }
    }
    assertThat(seen).containsExactlyInAnyOrder(actions.split(",", -1));
    assertThat(store.history(foreign.key())).containsExactly(foreign.id());
    assertThat(store.order("GET", "/tokens", "").json()).hasSize(2);
  }

  private Set<String> successes(JsonNode token) throws IOException {
    TokenUser user = store.user(token);
    Target target = store.store("box/a", VALUE);
    return user.allRequests().stream()
        .filter(
            request ->
                request.matches("\\w+|\\w+ /(kv|tokens|settings).*")
                    && user.send(request, target).status() < 300)
        .collect(Collectors.toSet());
  }

  @Test
  void childrenAndRotatedKeysEndWhenTheyShould() throws IOException {
    store.order("POST", "/kv:buckets/box", "");
    JsonNode parent = user("get");
    JsonNode first = childOf(parent);
    JsonNode second =
        store
            .order("POST", "/tokens/" + first.path("id").asText() + "/rotate?overlap=0s", "")
            .json();
    JsonNode third =
        store
            .order("POST", "/tokens/" + second.path("id").asText() + "/rotate?overlap=1h", "")
            .json();

    assertThat(successes(first)).isEmpty();
    for (JsonNode token : List.of(second, third)) {
      assertThat(successes(token)).contains("GET_OBJECT").doesNotContain("PUT_OBJECT");
    }
    store.order("DELETE", "/tokens/" + parent.path("id").asText(), "");
    for (JsonNode token : List.of(parent, second, third)) {
      assertThat(successes(token)).isEmpty();
    }
  }

  @Test
  void publicUploadsStayInTheirFolderAndQuota() {
    store.order("POST", "/kv:buckets/box?quota_objects=8&versioning=enabled", "");
    String policy =
        """
    {"Statement": {"Effect": "Allow", "Principal": "*", "Action": "s3:PutObject", "Resource": "arn:aws:s3:::box/in/*"}}
    """;
    assertThat(
            store
                .s3(store.token("", "admin"), new S3Sample("PUT", "/box?policy", policy, Map.of()))
                .isDone())
        .isTrue();
    RawClient stranger = new RawClient(URI.create(store.nodes().get(0)).getPort()).stayingOpen();
    List<String> done = new ArrayList<>();
    for (Target target : List.of(store.store("box/a", VALUE), store.store("box/in/a", VALUE))) {
      for (Operation operation :
          EnumSet.complementOf(EnumSet.of(Operation.LIST_BUCKETS, Operation.GET_BUCKET_LOCATION))) {
        S3Sample sample = S3Sample.of(operation, new S3Sample.Subject(target.key(), Instant.now()));
        if (stranger
                .sendText(sample.method(), sample.target(), sample.body(), sample.headerLines())
                .status()
            < 300) {
          done.add(operation + " " + target.key());
        }
      }
    }

    assertThat(done).containsExactly("PUT_OBJECT box/in/a", "CREATE_MULTIPART_UPLOAD box/in/a");
    assertThat(
            IntStream.range(0, 20)
                .mapToObj(i -> stranger.sendText("PUT", "/box/in/" + i, "").text()))
        .anyMatch(text -> text.contains("quota"));
  }

  private int logIn(String password, String address) {
    return store
        .send(
            store.nodes().get(0),
            "GET",
            "/kv?prefix=box/",
            "",
            "Authorization: " + okhttp3.Credentials.basic("ann", password),
            "X-Forwarded-For: " + address)
        .status();
  }

  @Test
  void wrongPasswordsSlowOnlyTheirSenderDown() {
    JsonNode unused = user("list");

    assertThat(IntStream.range(0, 300).map(i -> logIn("wrong-" + i, "192.0.2.1")))
        .startsWith(401)
        .contains(503);
    assertThat(logIn("a-long-password", "192.0.2.2")).isEqualTo(200);
  }
}
