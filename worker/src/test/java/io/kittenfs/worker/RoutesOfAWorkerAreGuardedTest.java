package io.kittenfs.worker;

import static io.kittenfs.access.http.GuardedRoutes.SECRET;
import static io.kittenfs.access.http.GuardedRoutes.bearer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.ObjectArrays;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Credential.Right;
import io.kittenfs.access.http.GuardedRoutes;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every route is either for admins only or in one of these lists, new ones included. Refused
 * requests change nothing.
 */
class RoutesOfAWorkerAreGuardedTest {
  private static final String[] FOR_EVERYBODY = {
    "GET /health",
    "GET /minio/health/cluster",
    "GET /minio/health/cluster/read",
    "GET /minio/health/live",
    "GET /minio/health/ready",
    "GET /openapi.yaml",
    "GET /ready",
    "GET /ready/here",
    "HEAD /health",
    "HEAD /minio/health/cluster",
    "HEAD /minio/health/cluster/read",
    "HEAD /minio/health/live",
    "HEAD /minio/health/ready",
    "HEAD /openapi.yaml",
    "HEAD /ready",
    "HEAD /ready/here"
  };

  /** Checks the rights for each of its lines. */
  private static final String BATCH = "POST /kv:batch";

  /** Checks the rights for the keys in its parameters or its body. */
  private static final String MOVE = "POST /kv:move";

  /** Signs only what its caller may do. */
  private static final String SIGN = "POST /kv:sign";

  private final SmallMaster master = new SmallMaster();
  private TestWorker worker;
  private GuardedRoutes routes;

  @BeforeEach
  void start(@TempDir Path directory) {
    master.assign(0, 1024);
    master.tell(
        List.of(
            token("another", Right.WRITE, "another/"),
            token("reader", Right.READ),
            token("writer", Right.WRITE),
            token("job", Right.SAFE_WRITE)));
    worker = TestWorker.guardedUnder(master, directory);
    routes = new GuardedRoutes(worker.routes(), worker.client().port());
    // By then it knows the tokens, and its part of the cluster's keys is open.
    await().until(() -> status("/ready", "reader") == 200);
    assertThat(worker.client().sendText("PUT", "/put/a/key", "kept", bearer(SECRET)).status())
        .isEqualTo(201);
  }

  @AfterEach
  void stop() {
    worker.close();
    master.close();
  }

  private static Credential token(String token, Right right, String... prefixes) {
    return Credential.of(
        Credential.hashOf(token),
        token,
        List.of(right),
        List.of(prefixes),
        Instant.EPOCH,
        Optional.empty());
  }

  private int status(String path, String token) {
    return worker.client().send("GET", path, bearer(token)).status();
  }

  private void nothingHappened() {
    assertThat(worker.client().send("GET", "/get/a/key", bearer(SECRET)).text()).isEqualTo("kept");
  }

  @Test
  void whoHasNoTokenLearnsOnlyWhetherItRuns() {
    assertThat(routes.openTo()).containsExactly(FOR_EVERYBODY);
    assertThat(routes.openTo(bearer("unknown"))).containsExactly(FOR_EVERYBODY);
    nothingHappened();
  }

  @Test
  void whoMayWriteOtherKeysMayDoNothingElse() {
    assertThat(routes.openTo(bearer("another")))
        .containsExactly(
            ObjectArrays.concat(FOR_EVERYBODY, new String[] {BATCH, MOVE, SIGN}, String.class));
    nothingHappened();
  }

  @Test
  void whoMayReadSeesKeysAndHowTheWorkerIs() {
    assertThat(routes.openTo(bearer("reader")))
        .filteredOn(route -> !route.startsWith("HEAD "))
        .containsExactly(
            "GET /",
            "GET /explain/{key}",
            "GET /get/{key}",
            "GET /getindex",
            "GET /health",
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
            "GET /ready",
            "GET /ready/here",
            "GET /stats",
            BATCH,
            MOVE,
            SIGN);
    nothingHappened();
  }

  @Test
  void whoMayWriteChangesKeysOnly() {
    assertThat(routes.openTo(bearer("writer")))
        .containsExactly(
            "DELETE /delete/{key}",
            "DELETE /kv",
            "DELETE /kv/{key}",
            "DELETE /kv:buckets/{name}",
            "DELETE /kv:versions",
            "DELETE /kv:versions/{key}",
            "DELETE /ui/uploads/{key}",
            "GET /health",
            "GET /minio/health/cluster",
            "GET /minio/health/cluster/read",
            "GET /minio/health/live",
            "GET /minio/health/ready",
            "GET /openapi.yaml",
            "GET /ready",
            "GET /ready/here",
            "HEAD /health",
            "HEAD /minio/health/cluster",
            "HEAD /minio/health/cluster/read",
            "HEAD /minio/health/live",
            "HEAD /minio/health/ready",
            "HEAD /openapi.yaml",
            "HEAD /ready",
            "HEAD /ready/here",
            "LOCK /kv/{key}",
            "PATCH /kv/{key}",
            BATCH,
            "POST /kv:buckets/{name}",
            MOVE,
            SIGN,
            "POST /kv:undo",
            "POST /kv:undo/{key}",
            "POST /ui/uploads/{key}",
            "PUT /kv/{key}",
            "PUT /put/{key}",
            "PUT /ui/uploads/{key}",
            "UNLOCK /kv/{key}");
  }

  @Test
  void aLineOfABatchIsForThoseWhoMayDoWhatItSays() {
    String lines =
        """
        {"put": "another/key", "value": "one"}
        {"get": "another/key"}
        {"put": "a/key", "value": "two"}
        {"delete": "a/key"}
        """;

    String answers = worker.client().sendText("POST", "/kv:batch", lines, bearer("another")).text();

    assertThat(answers.lines().map(line -> line.replaceAll(".*\"status\":(\\d+).*", "$1")))
        .containsExactly("201", "403", "403", "403");
  }

  @Test
  void safeWriteReachesOnlyRoutesThatHoldValues() {
    assertThat(routes.openTo(bearer("job")))
        .containsExactlyInAnyOrder(
            ObjectArrays.concat(
                FOR_EVERYBODY,
                new String[] {
                  "DELETE /kv",
                  "DELETE /kv/{key}",
                  "DELETE /kv:buckets/{name}",
                  "POST /kv:buckets/{name}",
                  "PUT /kv/{key}",
                  "DELETE /ui/uploads/{key}",
                  "POST /ui/uploads/{key}",
                  "PUT /ui/uploads/{key}",
                  BATCH,
                  MOVE,
                  SIGN
                },
                String.class));
    nothingHappened();
  }
}
