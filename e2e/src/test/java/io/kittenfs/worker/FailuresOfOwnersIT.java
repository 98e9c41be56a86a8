package io.kittenfs.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.Explanation;
import io.kittenfs.cluster.RoutedKeys;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.e2e.dev.OneProcess;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.feed.Subscriptions;
import io.kittenfs.http.Bulkheads;
import io.kittenfs.http.Overload;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import io.kittenfs.http.server.HttpService;
import io.kittenfs.http.server.LoopbackSettings;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.keys.BucketDirectory;
import io.kittenfs.kv.KvRoutes;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.s3.S3Routes;
import io.kittenfs.store.Store;
import io.kittenfs.store.TestStores;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.wire.UpgradeGate;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each user of keys answers when the owner of a key fails, in this process or in another. */
class FailuresOfOwnersIT {
  private static final List<ErrorCode> FAILURES =
      List.of(
          ErrorCode.NOT_FOUND,
          ErrorCode.PRECONDITION_FAILED,
          ErrorCode.INTERNAL,
          ErrorCode.UNAVAILABLE,
          ErrorCode.OUTCOME_UNKNOWN,
          ErrorCode.DISK_FULL);
  private static final String S3 = "Authorization: AWS any";
  private static final String LOCK = "{\"ID\": \"1\"}";

  private static OneProcess cluster;
  private static FailingOwner owner;
  private static Store nodeLocal;
  private static Map<String, HttpService> nodes;

  private String upload;
  private String parts;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    cluster = new OneProcess(directory);
    owner = new FailingOwner(cluster);
    nodeLocal = TestStores.open(directory.resolve("node-local"));
    TestStores.put(nodeLocal, "box/key", "another value");
    LocalWorkers local = new LocalWorkers();
    local.add(owner.local());
    nodes = Map.of("local", node(local), "remote", node(new LocalWorkers()));
  }

  private static HttpService node(LocalWorkers local) {
    ClusterClient client = cluster.client(owner.map(), local);
    Bulkheads limits = Bulkheads.forHeap(1 << 30, new Overload(new SystemScheduler()));
    InstantSource clock = InstantSource.system();
    Subscriptions subscriptions =
        new Subscriptions(client.feeds(), limits.waiters(), client.scheduler());
    return HttpService.start(
        LoopbackSettings.anyPort(),
        () -> NodeIdentity.ofMaster(Optional.empty()),
        routes -> {
          new KvRoutes(
                  new RoutedKeys(client),
                  subscriptions,
                  new Explanation(client)::document,
                  limits,
                  clock,
                  client.scheduler())
              .addTo(routes, UpgradeGate.OPEN);
          S3Routes.addTo(
              routes,
              new BucketDirectory(
                  new RoutedKeys(client),
                  List.of(),
                  routes.control()::rules,
                  // Deleting a bucket only ends its links, and there are none.
                  change -> assertThat(change.bucketEnd()).isPresent()),
              subscriptions,
              limits,
              S3Settings.DEFAULT,
              clock,
              client.scheduler(),
              new SecureRandom());
          routes.postWithoutBody(
              "/adopt",
              new Adoption(use -> use.use(nodeLocal), new RoutedKeys(client), clock)::adopt);
        });
  }

  @AfterAll
  static void stop() throws IOException {
    nodes.values().forEach(HttpService::close);
    owner.close();
    nodeLocal.close();
    cluster.close();
  }

  @BeforeEach
  void storeKeys() {
    owner.fail("");
    RawClient client = new RawClient(nodes.get("local").port());
    client.sendText("PUT", "/kv/box/key", "value");
    client.sendText("LOCK", "/kv/box/key", LOCK);
    client.sendText("PUT", "/kv/box/gone", "value");
    client.send("DELETE", "/kv/box/gone");
    client.sendText("PUT", "/unused", "", S3);
    upload =
        "/box/joined?uploadId="
            + client
                .send("POST", "/box/joined?uploads", S3)
                .text()
                .replaceAll("(?s).*<UploadId>|</UploadId>.*", "");
    parts =
        "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>"
            + client.sendText("PUT", upload + "&partNumber=1", "part", S3).header("ETag")
            + "</ETag></Part></CompleteMultipartUpload>";
  }

  /**
   * A success stands only where the missing or existing key is what the client wants. "none" is a
   * report that no key was changed. S3 has no 504: its 500 leaves the outcome open.
   */
  @ParameterizedTest(name = "{0}: {1} fails")
  @CsvSource(
      textBlock =
          """
          #caller,          fails,  404  412  500  503  504  507
          lock,             put,    404  423  500  503  504  507
          lock,             get,    503  412  500  503  504  507
          unlock,           get,    200  412  500  503  504  507
          unlock,           delete, 503  503  500  503  504  507
          put-with-lock,    get,    423  412  500  503  504  507
          delete-prefix,    delete, none 412  500  503  504  507
          undo-prefix,      undo,   none none 500  503  504  507
          undo,             undo,   404  412  500  503  504  507
          copy,             get,    404  412  502  503  504  507
          copy,             put,    404  412  500  503  504  507
          page,             get,    200  412  500  503  504  507
          adopt,            put,    404  none 500  503  504  502
          adopt,            get,    none 412  500  503  504  502
          batch-get,        get,    404  412  500  503  504  507
          batch-put,        put,    404  412  500  503  504  507
          batch-delete,     delete, 404  412  500  503  504  507
          s3-get,           get,    404  412  500  503  500  507
          s3-head,          get,    404  412  500  503  500  507
          s3-attributes,    get,    404  412  500  503  500  507
          s3-put,           put,    404  412  500  503  500  507
          s3-put-large,     put,    404  412  500  503  500  507
          s3-copy,          get,    404  412  500  503  500  507
          s3-copy,          put,    404  412  500  503  500  507
          s3-delete,        delete, 204  412  500  503  500  507
          s3-delete-listed, delete, 200  none none none none none
          s3-create-bucket, put,    404  200  500  503  500  507
          s3-delete-bucket, delete, 204  412  500  503  500  507
          s3-begin,         put,    404  412  500  503  500  507
          s3-part,          get,    404  412  500  503  500  507
          s3-part,          put,    404  412  500  503  500  507
          s3-complete,      get,    404  412  500  503  500  507
          s3-complete,      join,   404  412  500  503  500  507
          s3-abort,         delete, 204  412  500  503  500  507
          s3-uploads,       get,    200  412  500  503  500  507
          """)
  void noFailureIsHiddenOrMadeCertain(String caller, String operation, String expected) {
    nodes.forEach((way, node) -> {
      List<String> outcomes = new ArrayList<>();
      for (ErrorCode failure : FAILURES) {
        owner.fail(operation, failure);
        Reply reply = send(new RawClient(node.port()), caller);
        outcomes.add(outcome(caller, reply));
        assertThat(owner.failures()).as("%s: %s", way, reply).isPositive();
        if (failure.status() >= 500 && !operation.equals("get")) {
          assertThat(reply.text())
              .as(way)
              .contains("The owner says so.")
              .doesNotContainIgnoringCase("nothing was");
        }
      }
      assertThat(outcomes).as(way).containsExactly(expected.split(" +", -1));
    });
  }

  @Test
  void anUploadThatIsStoredSucceedsAlsoIfItCannotBeMarkedAsComplete() {
    owner.fail("put", ErrorCode.DISK_FULL);
    RawClient client = new RawClient(nodes.get("remote").port());
    assertThat(send(client, "s3-complete").text()).contains("CompleteMultipartUploadResult");
    assertThat(client.send("GET", "/box/joined", S3).text()).isEqualTo("part");
    assertThat(client.send("GET", "/box?uploads", S3).text())
        .doesNotContain(upload.replaceFirst(".*=", ""));
  }

  @Test
  void withoutTheIndexADeletedBucketTakesOnlyItsOwnUploads() {
    nodes.forEach((way, node) -> {
      RawClient client = new RawClient(node.port());
      client.sendText("PUT", "/left", "", S3);
      assertThat(client.send("POST", "/left/a?uploads", S3).status()).isEqualTo(200);

      assertThat(client.send("DELETE", "/left", S3).status()).as(way).isEqualTo(204);

      client.sendText("PUT", "/left", "", S3);
      assertThat(client.send("GET", "/left?uploads", S3).text())
          .contains("ListMultipartUploadsResult")
          .doesNotContain("<Upload>");
      assertThat(client.send("GET", "/box?uploads", S3).text())
          .contains(upload.replaceFirst(".*=", ""));
    });
  }

  @Test
  void oneUnknownOutcomeAmongRefusalsIsReported() {
    RawClient client = new RawClient(nodes.get("local").port());
    IntStream.range(0, 40).forEach(i -> client.sendText("PUT", "/kv/many/" + i, "value"));
    owner.fail("delete", ErrorCode.DISK_FULL, ErrorCode.OUTCOME_UNKNOWN, ErrorCode.DISK_FULL);
    assertThat(client.send("DELETE", "/kv?prefix=many/").status()).isEqualTo(504);
  }

  @Test
  void aWriteWaitsForAFrozenSlot() {
    nodes.forEach((way, node) -> {
      owner.fail("delete", ErrorCode.SLOT_FROZEN, ErrorCode.NOT_FOUND);
      assertThat(send(new RawClient(node.port()), "s3-delete").status()).as(way).isEqualTo(204);
    });
  }

  private Reply send(RawClient client, String caller) {
    return switch (caller) {
      case "lock" -> client.sendText("LOCK", "/kv/box/key", "{\"ID\": \"2\"}");
      case "unlock" -> client.sendText("UNLOCK", "/kv/box/key", LOCK);
      case "put-with-lock" -> client.sendText("PUT", "/kv/box/key?ID=1", "value");
      case "delete-prefix" -> client.send("DELETE", "/kv?prefix=box/");
      case "undo-prefix" -> client.send("POST", "/kv:undo?prefix=box/");
      case "undo" -> client.send("POST", "/kv:undo?key=box/gone");
      case "copy" -> client.send("PUT", "/kv/box/copy", "Kitten-Copy-From: box/key");
      case "page" -> client.send("GET", "/kv/box/", "Accept: text/html");
      case "adopt" -> client.send("POST", "/adopt");
      case "batch-get" -> client.sendText("POST", "/kv:batch", "{\"get\": \"box/key\"}");
      case "batch-put" -> client.sendText("POST", "/kv:batch", "{\"put\": \"a\", \"value\": \"\"}");
      case "batch-delete" -> client.sendText("POST", "/kv:batch", "{\"delete\": \"box/key\"}");
      case "s3-get" -> client.send("GET", "/box/key", S3);
      case "s3-head" -> client.send("HEAD", "/box/key", S3);
      case "s3-attributes" -> client.send("GET", "/box/key?attributes", S3);
      case "s3-put" -> client.sendText("PUT", "/box/key", "value", S3);
      case "s3-put-large" -> client.sendText("PUT", "/box/key", "x".repeat(70_000), S3);
      case "s3-copy" -> client.sendText("PUT", "/box/copy", "", S3, "x-amz-copy-source: box/key");
      case "s3-delete" -> client.send("DELETE", "/box/key", S3);
      case "s3-delete-listed" ->
          client.sendText(
              "POST", "/box?delete", "<Delete><Object><Key>key</Key></Object></Delete>", S3);
      case "s3-create-bucket" -> client.sendText("PUT", "/empty", "", S3);
      case "s3-delete-bucket" -> client.send("DELETE", "/unused", S3);
      case "s3-begin" -> client.send("POST", "/box/joined?uploads", S3);
      case "s3-part" -> client.sendText("PUT", upload + "&partNumber=2", "part", S3);
      case "s3-complete" -> client.sendText("POST", upload, parts, S3);
      case "s3-abort" -> client.send("DELETE", upload, S3);
      case "s3-uploads" -> client.send("GET", "/box?uploads", S3);
      default -> throw new IllegalArgumentException(caller);
    };
  }

  /** The status of a response or, if that is a report, of the key in it. */
  private static String outcome(String caller, Reply reply) {
    if (reply.status() != 200) {
      return Integer.toString(reply.status());
    }
    if (caller.matches("batch.*|adopt") && reply.json().findValue("status") != null) {
      return reply.json().findValue("status").asText();
    }
    return reply.text().matches("(?s).*(\"(deleted|restored|adopted)\":0|<Error>).*")
        ? "none"
        : "200";
  }
}
