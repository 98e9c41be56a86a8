package io.kittenfs.master;

import static io.kittenfs.access.http.GuardedRoutes.SECRET;
import static io.kittenfs.access.http.GuardedRoutes.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.cluster.RemoteRules;
import io.kittenfs.http.Reply;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.bucket.SettingsChange;
import io.kittenfs.wire.WireJson;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Which routes for admins a session may use, and which need the secret beside object lock. */
class AdminRoutesDeclareTheirLimitsIT {
  @TempDir Path data;

  @RegisterExtension
  final MasterFixture master = new MasterFixture(() -> data.resolve("one")).guarded();

  private Reply post(String path, String body, String token) {
    Reply reply = master.client().sendText("POST", path, body, bearer(token));
    assertThat(reply.status()).as(reply::text).isLessThan(300);
    return reply;
  }

  private String token(String rest) {
    return post("/tokens", "{\"name\": \"a\", " + rest + "}", SECRET).json().path("token").asText();
  }

  /** The parameter and the body make each route refuse what passes the check of rights. */
  private List<String> refusing(String token, String words) {
    return master.server().routes().stream()
        .filter(route -> !route.startsWith("HEAD "))
        .filter(route -> {
          String[] parts = route.replaceAll("\\{\\w+}", "100").split(" ", 2);
          return master
              .client()
              .sendText(parts[0], parts[1] + "?unknown", "x", bearer(token))
              .text()
              .contains(words);
        })
        .toList();
  }

  @Test
  void aSessionUsesNoRouteThatCouldGiveCredentials() {
    String session =
        post("/ui/login/session", "", token("\"rights\": [\"admin\"]"))
            .json()
            .path("token")
            .asText();
    List<String> closed = refusing(session, "A session cannot");

    assertThat(refusing(token("\"rights\": [\"read\"]"), "needs the admin right"))
        .filteredOn(route -> !closed.contains(route))
        .containsExactlyInAnyOrder(
            "DELETE /bucket-events/{name}",
            "DELETE /kv:public",
            "DELETE /rebalance",
            "DELETE /tokens/{id}",
            "DELETE /ui/rules/{name}/lifecycle",
            "DELETE /workers/{index}",
            "DELETE /workers/{index}/drain",
            "GET /kv:buckets/{name}/due",
            "GET /kv:held/{key}",
            "GET /kv:public",
            "GET /requests:trace",
            "GET /settings:backup",
            "GET /tokens",
            "GET /tokens/groups",
            "GET /ui/rules/{name}/events",
            "GET /ui/rules/{name}/lifecycle",
            "POST /groups/{group}/lead",
            "POST /groups/{group}/recover",
            "POST /groups/{group}/scrub",
            "POST /kv:protect",
            "POST /rebalance",
            "POST /tokens/{id}/change",
            "POST /workers/{index}/adopt",
            "POST /workers/{index}/drain",
            "PATCH /kv:versions/{key}",
            "PUT /kv:buckets/{name}/quota",
            "PUT /kv:buckets/{name}/versions",
            "PUT /kv:held/{key}",
            "PUT /kv:public",
            "PUT /kv:versions/{key}",
            "PUT /ui/rules/{name}/events",
            "PUT /ui/rules/{name}/lifecycle");
  }

  @Test
  void besideALockNoTokenPosesAsANode() {
    String admin = token("\"rights\": [\"admin\"]");
    // Without a worker, nobody confirms the lock, but it is stored.
    master
        .client()
        .sendText(
            "POST",
            RemoteRules.PATH,
            WireJson.text(SettingsChange.of("box").lock(LockRule.ON)),
            bearer(SECRET));

    assertThat(refusing(admin, "could affect locked versions"))
        .containsExactlyInAnyOrderElementsOf(
            master.server().routes().stream()
                .filter(route ->
                    route.matches("GET /close|(POST|PUT|DELETE) /(local/.*|heartbeat|clear|close)"))
                .toList());
  }
}
