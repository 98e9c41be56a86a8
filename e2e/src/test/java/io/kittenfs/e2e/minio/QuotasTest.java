package io.kittenfs.e2e.minio;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.Closer;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.cluster.RemoteRules;
import io.kittenfs.e2e.dev.DevNode;
import io.kittenfs.e2e.dev.SharedCluster;
import io.kittenfs.http.Reply;
import io.kittenfs.kv.DescribedRoutes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each way to store something obeys the quota of its bucket, at any node. */
class QuotasTest {
  @RegisterExtension static final SharedCluster CLUSTER = SharedCluster.guarded();

  private final String bucket = "quota-" + UUID.randomUUID();
  private DevNode admin;
  private SigningClient app;

  @BeforeEach
  void createBucket() {
    admin = CLUSTER.get().worker(0);
    assertThat(admin.send("POST", "/kv:buckets/" + bucket + "?quota_bytes=1000").status())
        .isEqualTo(201);
    app = token("write");
  }

  private SigningClient token(String right) {
    JsonNode token =
        CLUSTER
            .get()
            .master()
            .send(
                "POST",
                "/tokens",
                "{\"name\": \"app\", \"rights\": [\"read\", \"%s\"], \"prefixes\": [\"%s/\"]}"
                    .formatted(right, bucket))
            .json();
    return new SigningClient(
        CLUSTER.get().worker(1).client(),
        token.path("access_key").asText(),
        token.path("secret_key").asText());
  }

  private JsonNode usage() {
    return app.basic("GET", "/kv:buckets/" + bucket, "").json().path("usage");
  }

  private void store(String name, int size) {
    assertThat(app.s3("PUT", "/" + bucket + "/" + name, "x".repeat(size)).status()).isEqualTo(200);
  }

  @Test
  void eachWriteIsRefusedAndDeletingMakesRoom() {
    store("gone", 500);
    assertThat(app.s3("DELETE", "/" + bucket + "/gone", "").status()).isEqualTo(204);
    store("a", 600);
    String value = "x".repeat(500);
    String key = bucket + "/b";

    assertThat(
            List.of(
                app.s3("PUT", "/" + key, value),
                app.s3("PUT", "/" + key, "", "x-amz-copy-source: " + bucket + "/a"),
                app.s3(
                    "PUT",
                    "/"
                        + key
                        + "?partNumber=1&uploadId="
                        + SigningClient.uploadId(app.s3("POST", "/" + key + "?uploads", "")),
                    value)))
        .allSatisfy(reply ->
            assertThat(reply.status() + reply.text())
                .startsWith("403")
                .contains("QuotaExceeded", bucket, "600 of the 1,000 bytes"));
    assertThat(
            List.of(
                app.basic("PUT", "/kv/" + key, value),
                app.basic("PUT", "/kv/" + key, "", "Kitten-Copy-From: " + bucket + "/a")))
        .allSatisfy(reply ->
            assertThat(reply.status() + reply.text())
                .startsWith("507")
                .contains("quota-exceeded", "600 of the 1,000 bytes"));
    assertThat(
            app.basic(
                    "POST",
                    "/kv:batch",
                    "{\"put\": \"%s\", \"value\": \"%s\"}".formatted(key, value))
                .text())
        .contains("\"status\":507");

    // Going back needs no room.
    assertThat(app.basic("POST", "/kv:undo/" + bucket + "/gone", "").status()).isEqualTo(200);
    assertThat(app.s3("DELETE", "/" + bucket + "/gone", "").status()).isEqualTo(204);

    store("a", 1_000);
    assertThat(app.s3("DELETE", "/" + bucket + "/a", "").status()).isEqualTo(204);
    store("b", 1_000);
  }

  private int move(String from, String to) {
    String etag = admin.send("HEAD", "/kv/" + from).header("ETag");
    return app.basic("POST", "/kv:move?key=" + from + "&to=" + to, "", "If-Match: " + etag)
        .status();
  }

  @Test
  void aMoveNeedsRoomOnlyIfAVersionStaysBehind() {
    store("0", 1_000);
    for (int name = 0; name < 8; name++) {
      assertThat(move(bucket + "/" + name, bucket + "/" + (name + 1))).isEqualTo(201);
    }
    assertThat(usage().path("bytes").asInt()).isEqualTo(1_000);
    assertThat(app.basic("PUT", "/kv/" + bucket + "/more?overdraw=true", "x").status())
        .isEqualTo(400);

    assertThat(admin.send("PUT", "/kv:buckets/" + bucket + "/versions?versioning=enabled").status())
        .isEqualTo(204);
    assertThat(move(bucket + "/8", bucket + "/9")).isEqualTo(507);
  }

  @Test
  void noRouteStoresAnythingBesideAFullQuota() throws IOException {
    assertThat(admin.send("PUT", "/kv:buckets/" + bucket + "/quota?quota_objects=1").status())
        .isEqualTo(204);
    store("full", 1_000);
    String value = "x".repeat(500);
    List<String> routes = new ArrayList<>(List.of("LOCK /kv/{key}"));
    routes.addAll(DescribedRoutes.of("worker"));
    routes.removeIf(route -> route.matches("(GET|DELETE) .*"));

    for (String route : routes) {
      String[] words =
          route
              .replace("{key}", bucket + "/beside")
              .replace("{name}", bucket)
              .replaceAll("\\{\\w+}", "0")
              .split(" ", 2);
      for (String body : List.of("", value, "{\"ID\": \"" + value + "\"}")) {
        app.basic(words[0], words[1], body);
      }
      assertThat(admin.send("GET", "/kv?prefix=" + bucket).json().findValuesAsText("key"))
          .as(route)
          .containsExactly(bucket + "/full");
      assertThat(CLUSTER.get().worker(1).send("GET", "/get/" + bucket + "/beside").status())
          .as(route)
          .isEqualTo(404);
    }
    assertThat(routes).contains("PUT /put/{key}");
  }

  @Test
  void aNodeLocalKeyNeedsABucketWithoutAQuotaOrATokenForAllKeys() {
    String key = "/" + bucket + "/a";
    assertThat(app.basic("PUT", "/put" + key, "x").text()).contains("has a quota", "PUT /kv/KEY");
    assertThat(CLUSTER.get().worker(1).send("PUT", "/put" + key, "x").status()).isEqualTo(201);
    assertThat(app.basic("DELETE", "/delete" + key, "").status()).isEqualTo(204);

    removeQuota();
    assertThat(app.basic("PUT", "/put" + key, "x").status()).isEqualTo(201);
    assertThat(app.basic("DELETE", "/delete" + key, "").status()).isEqualTo(204);
  }

  @Test
  void theBodyIsNotRead() {
    for (int key = 0; key < 8; key++) {
      assertThat(
              admin
                  .client()
                  .send(
                      "PUT",
                      "/kv/" + bucket + "/" + key,
                      GuardedRoutes.bearer(GuardedRoutes.SECRET),
                      "Content-Length: 5000000",
                      "Expect: 100-continue")
                  .status())
          .isEqualTo(507);
    }
  }

  @Test
  void aBatchGetsWhatFits() {
    assertThat(admin.send("PUT", "/kv:buckets/" + bucket + "/quota?quota_objects=10").status())
        .isEqualTo(204);
    String lines =
        IntStream.range(0, 40)
            .mapToObj(
                number -> "{\"put\": \"%s/%d\", \"value\": \"x\"}\n".formatted(bucket, number))
            .collect(Collectors.joining());

    assertThat(
            app.basic("POST", "/kv:batch", lines)
                .text()
                .lines()
                .filter(line -> line.contains("\"status\":201")))
        .hasSize(10);
    assertThat(usage().path("objects").asInt()).isEqualTo(10);
  }

  @Test
  void anUploadNeedsItsRoomOnce() {
    String object = "/" + bucket + "/large";
    String upload =
        object + "?uploadId=" + SigningClient.uploadId(app.s3("POST", object + "?uploads", ""));
    Reply part = app.s3("PUT", upload + "&partNumber=1", "x".repeat(900));
    assertThat(usage().path("upload_bytes").asInt()).isEqualTo(900);

    assertThat(app.s3("POST", upload, SigningClient.completion(part)).text()).contains("<ETag>");

    store("small", 100);
    assertThat(usage().toString())
        .startsWith(
            "{\"objects\":2,\"bytes\":1000,\"held_bytes\":0,\"upload_bytes\":0,\"versions\":0,\"version_bytes\":0,");
  }

  @Test
  void anUploadEndsWithItsPartsAsTheLifecycleSays() {
    assertThat(
            CLUSTER
                .get()
                .master()
                .send(
                    "POST",
                    RemoteRules.PATH,
                    "{\"scope\": \"%s/\", \"expiries\": [{\"id\": \"a\", \"prefix\": \"%<s/\", \"days\": 0, \"enabled\": true, \"in_filter\": true, \"abort_uploads_after_days\": 1}]}"
                        .formatted(bucket))
                .status())
        .isEqualTo(204);
    String id = SigningClient.uploadId(app.s3("POST", "/" + bucket + "/a?uploads", ""));
    assertThat(app.s3("PUT", "/" + bucket + "/a?partNumber=1&uploadId=" + id, "x").status())
        .isEqualTo(200);

    JsonNode keys = admin.send("GET", "/kv?prefix=.s3/" + id).json().path("keys");

    Instant begun = Instant.parse(keys.at("/0/modified_at").asText());
    assertThat(
            keys.findValuesAsText("expires_at").stream()
                .map(end -> Duration.between(begun, Instant.parse(end)).plusHours(12).toDays()))
        .containsExactly(1L, 1L);
  }

  @Test
  void heldValuesCount() {
    SigningClient safe = token("safe_write");
    store("a", 900);

    assertThat(safe.s3("DELETE", "/" + bucket + "/a", "").status()).isEqualTo(204);

    assertThat(safe.s3("PUT", "/" + bucket + "/b", "x".repeat(200)).text())
        .contains("Held values take 900");
    assertThat(app.basic("POST", "/kv:undo/" + bucket + "/a", "").status()).isEqualTo(200);
  }

  @Test
  void aRepeatedWriteGetsItsFirstResult() {
    String target = "/kv/" + bucket + "/a";
    assertThat(app.basic("PUT", target, "x".repeat(900), "Idempotency-Key: once").status())
        .isEqualTo(201);
    assertThat(app.basic("DELETE", target, "").status()).isEqualTo(204);
    store("b", 900);

    assertThat(app.basic("PUT", target, "x".repeat(900), "Idempotency-Key: once").status())
        .isEqualTo(201);
  }

  @Test
  void anApplicationCannotGetRidOfItsQuota() {
    assertThat(
            Stream.of(
                    app.basic("PUT", "/kv:buckets/" + bucket + "/quota?quota_bytes=none", ""),
                    app.basic("DELETE", "/kv:buckets/" + bucket, ""),
                    app.s3("DELETE", "/" + bucket, ""),
                    app.basic("GET", "/kv:buckets/other", ""))
                .map(Reply::status))
        .containsOnly(403);
    assertThat(app.basic("GET", "/kv:buckets", "").json().findValuesAsText("name"))
        .containsExactly(bucket);
    assertThat(app.s3("DELETE", "/" + bucket + "?cors", "").status()).isEqualTo(204);
  }

  /** The other tests of this cluster expect no problems. */
  @AfterEach
  void removeQuota() {
    assertThat(
            admin
                .send("PUT", "/kv:buckets/" + bucket + "/quota?quota_bytes=none&quota_objects=none")
                .status())
        .isEqualTo(204);
  }

  @Test
  void anUploadInPartsMayReplaceMostOfItsBucket() {
    store("a", 800);
    String object = "/" + bucket + "/a";
    String upload =
        object
            + "?uploadId="
            + SigningClient.uploadId(
                app.basic(
                    "POST", "/ui/uploads?key=" + bucket + "/a", "", "x-amz-mp-object-size: 900"));
    Reply part = app.s3("PUT", upload + "&partNumber=1", "y".repeat(900));

    assertThat(app.s3("PUT", upload + "&partNumber=2", "y".repeat(101)).text())
        .contains("QuotaExceeded");
    assertThat(app.s3("POST", upload, SigningClient.completion(part)).status()).isEqualTo(200);
    assertThat(usage().path("bytes").asInt()).isEqualTo(900);
  }

  @Test
  void bodiesUnderWayTakeNoMoreThanTheQuota() throws IOException {
    admin.send("PUT", "/kv:buckets/" + bucket + "/quota?quota_bytes=10000000");
    try (Closer sockets = Closer.create()) {
      List<String> answers = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        Socket socket =
            sockets.register(new Socket(InetAddress.getLoopbackAddress(), app.client().port()));
        socket
            .getOutputStream()
            .write(
                "PUT /kv/%s/%d HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s:%s\r\nContent-Length: 4000000\r\nExpect: 100-continue\r\n\r\n"
                    .formatted(bucket, i, app.accessKey(), app.secretKey())
                    .getBytes(UTF_8));
        answers.add(new String(socket.getInputStream().readNBytes(12), UTF_8));
      }
      assertThat(answers).containsExactly("HTTP/1.1 100", "HTTP/1.1 100", "HTTP/1.1 503");
    }
  }

  @Test
  void aWriterLeavesRoomInTheSettings() {
    String rule =
        "<CORSRule><AllowedMethod>GET</AllowedMethod><AllowedOrigin>https://"
            + "a".repeat(600)
            + "</AllowedOrigin></CORSRule>";

    assertThat(
            app.s3(
                    "PUT",
                    "/" + bucket + "?cors",
                    "<CORSConfiguration>" + rule.repeat(85) + "</CORSConfiguration>")
                .text())
        .contains("the last quarter needs the admin right");
  }
}
