package io.kittenfs.master;

import static io.kittenfs.access.http.GuardedRoutes.SECRET;
import static io.kittenfs.access.http.GuardedRoutes.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ObjectArrays;
import io.kittenfs.access.http.GuardedRoutes;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each route is either for admins only, or in one of these lists, which must be updated for a new
 * route. Refused requests change nothing.
 */
class RoutesOfAMasterAreGuardedTest {
  private static final String[] FOR_EVERYBODY = {
    "GET /ca.pem",
    "GET /health",
    "GET /minio/health/cluster",
    "GET /minio/health/cluster/read",
    "GET /minio/health/live",
    "GET /minio/health/ready",
    "GET /openapi.yaml",
    "GET /ready",
    "GET /ready/here",
    "GET /ui",
    "GET /ui/",
    "GET /ui/login/provider",
    "GET /ui/manual",
    "GET /ui/{file}",
    "HEAD /ca.pem",
    "HEAD /health",
    "HEAD /minio/health/cluster",
    "HEAD /minio/health/cluster/read",
    "HEAD /minio/health/live",
    "HEAD /minio/health/ready",
    "HEAD /openapi.yaml",
    "HEAD /ready",
    "HEAD /ready/here",
    "HEAD /ui",
    "HEAD /ui/",
    "HEAD /ui/login/provider",
    "HEAD /ui/manual",
    "HEAD /ui/{file}"
  };

  /** Checks the rights for each line of the body. */
  private static final String BATCH = "POST /kv:batch";

  /** Checks the rights for the keys in its parameters or its body. */
  private static final String MOVE = "POST /kv:move";

  /** Signs only requests that the caller may send. */
  private static final String SIGN = "POST /kv:sign";

  /** Each token sees only its own links, and shares only what it may read. */
  private static final String LINK_ROUTES = ".* /tokens/links.*";

  @TempDir Path data;

  @RegisterExtension
  final MasterFixture master = new MasterFixture(() -> data.resolve("one")).guarded();

  private GuardedRoutes routes;

  @BeforeEach
  void ask() {
    routes = new GuardedRoutes(master.server().routes(), master.client().port());
  }

  private String token(String wanted) {
    return master
        .client()
        .sendText("POST", "/tokens", wanted, bearer(SECRET))
        .json()
        .path("token")
        .asText();
  }

  private JsonNode state() {
    return master.client().send("GET", "/", bearer(SECRET)).json();
  }

  @Test
  void whoHasNoTokenLearnsOnlyWhetherItRuns() {
    JsonNode before = state();

    assertThat(routes.openTo()).containsExactlyInAnyOrder(FOR_EVERYBODY);
    assertThat(routes.openTo(bearer("kfs_unknown"))).containsExactlyInAnyOrder(FOR_EVERYBODY);

    assertThat(state()).isEqualTo(before);
    assertThat(before.path("state").asText()).isEqualTo("open");
  }

  @Test
  void whoMayWriteOtherKeysMayDoNothingElse() {
    String another =
        token("{\"name\": \"another\", \"rights\": [\"write\"], \"prefixes\": [\"another/\"]}");
    JsonNode before = state();

    assertThat(routes.openTo(bearer(another)))
        .filteredOn(route -> !route.matches(LINK_ROUTES))
        .containsExactlyInAnyOrder(
            ObjectArrays.concat(
                FOR_EVERYBODY,
                new String[] {
                  BATCH,
                  MOVE,
                  SIGN,
                  "GET /whoami",
                  "POST /ui/login/session",
                  "DELETE /ui/login/session",
                  "HEAD /whoami"
                },
                String.class));

    assertThat(state()).isEqualTo(before);
  }

  @Test
  void whatIsNotAboutKeysIsSeenByReadersAndChangedByNoWriter() {
    GuardedRoutes others =
        new GuardedRoutes(
            master.server().routes().stream().filter(route -> !isAboutKeys(route)).toList(),
            master.client().port());

    String reader = token("{\"name\": \"reader\", \"rights\": [\"read\"]}");
    assertThat(others.openTo(bearer(reader)))
        .filteredOn(route -> !route.startsWith("HEAD ") && !route.matches(LINK_ROUTES))
        .containsExactlyInAnyOrder(
            "GET /",
            "GET /events",
            "GET /groups",
            "GET /ca.pem",
            "GET /health",
            "GET /history",
            "GET /map",
            "GET /metrics",
            "GET /minio/health/cluster",
            "GET /minio/health/cluster/read",
            "GET /minio/health/live",
            "GET /minio/health/ready",
            "GET /openapi.yaml",
            "GET /problems",
            "GET /ready",
            "GET /ready/here",
            "GET /rebalance",
            "GET /stats",
            "GET /ui",
            "GET /ui/",
            "GET /ui/login/provider",
            "GET /ui/manual",
            "GET /ui/{file}",
            "GET /whoami",
            "POST /ui/login/session",
            "DELETE /ui/login/session",
            "GET /workers",
            "GET /workers/{index}",
            "GET /workers/{index}/stats",
            "GET /ui/read",
            "POST /ui/qr");
    String writer = token("{\"name\": \"writer\", \"rights\": [\"write\"]}");
    assertThat(others.openTo(bearer(writer)))
        .filteredOn(route -> !route.matches(".* /(whoami|ui/login/session)|" + LINK_ROUTES))
        .containsExactlyInAnyOrder(FOR_EVERYBODY);
  }

  /** Whether a route is about keys. Such requests wait for seconds when no worker has the keys. */
  private static boolean isAboutKeys(String route) {
    return route.contains(" /kv") || route.endsWith("/{key}");
  }

  @Test
  void whoMayReadSeesKeysAndHowTheClusterIs() {
    String reader = token("{\"name\": \"reader\", \"rights\": [\"read\"]}");

    assertThat(routes.openTo(bearer(reader)))
        .filteredOn(route -> !route.startsWith("HEAD ") && !route.matches(LINK_ROUTES))
        .containsExactlyInAnyOrder(
            "GET /",
            "GET /events",
            "GET /explain/{key}",
            "GET /groups",
            "GET /ca.pem",
            "GET /health",
            "GET /history",
            "GET /kv",
            "GET /kv/{key}",
            "GET /kv:buckets",
            "GET /kv:buckets/{name}",
            "GET /kv:changes",
            "GET /kv:versions",
            "GET /kv:versions/{key}",
            "GET /kv:zip",
            "GET /map",
            "GET /metrics",
            "GET /minio/health/cluster",
            "GET /minio/health/cluster/read",
            "GET /minio/health/live",
            "GET /minio/health/ready",
            "GET /openapi.yaml",
            "GET /problems",
            "GET /ready",
            "GET /ready/here",
            "GET /rebalance",
            "GET /stats",
            "GET /ui",
            "GET /ui/",
            "GET /ui/login/provider",
            "GET /ui/manual",
            "GET /ui/{file}",
            "GET /whoami",
            "POST /ui/login/session",
            "DELETE /ui/login/session",
            "GET /workers",
            "GET /workers/{index}",
            "GET /workers/{index}/stats",
            "GET /ui/read",
            "POST /ui/qr",
            BATCH,
            MOVE,
            SIGN);
  }

  @Test
  void whoMayWriteChangesKeysOnly() {
    String writer = token("{\"name\": \"writer\", \"rights\": [\"write\"]}");

    assertThat(routes.openTo(bearer(writer)))
        .filteredOn(route -> !route.matches(LINK_ROUTES))
        .containsExactlyInAnyOrder(
            "DELETE /delete/{key}",
            "DELETE /kv",
            "DELETE /kv/{key}",
            "DELETE /kv:buckets/{name}",
            "DELETE /kv:versions",
            "DELETE /kv:versions/{key}",
            "GET /ca.pem",
            "GET /health",
            "GET /minio/health/cluster",
            "GET /minio/health/cluster/read",
            "GET /minio/health/live",
            "GET /minio/health/ready",
            "GET /openapi.yaml",
            "GET /ready",
            "GET /ready/here",
            "GET /ui",
            "GET /ui/",
            "GET /ui/login/provider",
            "GET /ui/manual",
            "GET /ui/{file}",
            "HEAD /ca.pem",
            "HEAD /health",
            "HEAD /minio/health/cluster",
            "HEAD /minio/health/cluster/read",
            "HEAD /minio/health/live",
            "HEAD /minio/health/ready",
            "HEAD /openapi.yaml",
            "HEAD /ready",
            "HEAD /ready/here",
            "HEAD /ui",
            "HEAD /ui/",
            "HEAD /ui/login/provider",
            "HEAD /ui/manual",
            "HEAD /ui/{file}",
            "GET /whoami",
            "POST /ui/login/session",
            "DELETE /ui/login/session",
            "HEAD /whoami",
            "LOCK /kv/{key}",
            "PATCH /kv/{key}",
            BATCH,
            "POST /kv:buckets/{name}",
            MOVE,
            SIGN,
            "POST /kv:undo",
            "POST /kv:undo/{key}",
            "POST /ui/uploads/{key}",
            "PUT /ui/uploads/{key}",
            "PUT /ui/tags/{key}",
            "PUT /ui/retention/{key}",
            "PUT /ui/hold/{key}",
            "DELETE /ui/uploads/{key}",
            "PUT /kv/{key}",
            "UNLOCK /kv/{key}");
  }
}
