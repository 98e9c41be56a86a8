package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.s3.Operation;
import io.kittenfs.simulation.checks.S3Requests;
import io.kittenfs.simulation.checks.S3Requests.Response;
import io.kittenfs.simulation.checks.S3Sample;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The version {@code null}, through a node that has not heard that a bucket has versions. That id
 * means the present object in a bucket without versions, and may mean an old one in any other.
 */
class OutdatedNodeIT {
  private static final String ALL_BUT_VERSIONS =
      """
      {"Version": "2012-10-17", "Statement": [{
        "Effect": "Allow", "Resource": ["arn:aws:s3:::*"],
        "Action": ["s3:GetObject", "s3:GetObjectAttributes", "s3:GetObjectTagging",
          "s3:GetObjectRetention", "s3:GetObjectLegalHold", "s3:PutObject", "s3:DeleteObject"]}]}
      """;

  @TempDir Path directory;

  /**
   * Has the bucket box, which gets versions, and the bucket plain. In box, the folder open is
   * public.
   */
  private static final class Store {
    final Scenario test;
    final S3Requests owner;
    final S3Requests user;
    final String informed;
    final String outdated;

    Store(Scenario test) {
      this.test = test;
      informed = test.cluster().master().url().toString();
      outdated = test.worker(2).url().toString();
      owner = signer("{\"name\": \"owner\", \"rights\": [\"admin\"]}");
      order("PUT", "/minio/admin/v3/add-canned-policy?name=present", ALL_BUT_VERSIONS);
      user = signer("{\"name\": \"ann\", \"policies\": [\"present\"]}");
      order("PUT", "/box", "");
      order("PUT", "/plain", "");
      assertThat(test.ask("PUT", "/kv:public?prefix=box/open/").status()).isBetween(200, 204);
    }

    private S3Requests signer(String token) {
      return new S3Requests(
          new SimulatedAccess(test.cluster()),
          test.client().post(test.cluster().master(), "/tokens", token).json());
    }

    Response order(String method, String target, String body) {
      Response response = owner.send(informed, method, target, body, Map.of());
      assertThat(response.isDone()).as("%s", response).isTrue();
      return response;
    }

    void enableVersionsUnheard() {
      test.cluster()
          .network()
          .partition(test.worker(2), test.cluster().master(), Duration.ofHours(1));
      test.awaitDown(2);
      order(
          "PUT",
          "/box?versioning=",
          "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
    }

    /** Sends an operation through the outdated node. */
    Response send(S3Requests signer, Operation operation, String key, String version) {
      String upload = order("POST", "/" + key + "?uploads=", "").element("UploadId");
      S3Sample sample =
          S3Sample.of(
              operation,
              new S3Sample.Subject(
                  key, version, upload, "none", signer.cluster().clock().instant()));
      Map<String, String> headers =
          operation == Operation.GET_OBJECT_ATTRIBUTES
              ? Map.of("x-amz-object-attributes", "ETag")
              : sample.headers();
      return signer.send(outdated, sample.method(), sample.target(), sample.body(), headers);
    }
  }

  /** Those whose sample names the version. */
  private static List<Operation> operationsOnVersions() {
    List<Operation> operations = new ArrayList<>();
    for (Operation operation : Operation.values()) {
      S3Sample sample =
          S3Sample.of(operation, new S3Sample.Subject("a/b", "null", "", "", Instant.EPOCH));
      if (sample.toString().matches(".*(versionId=|<VersionId>)null.*")) {
        operations.add(operation);
      }
    }
    return operations;
  }

  @Test
  void noOperationReadsOrRemovesAnOldVersionWithoutTheRight() throws IOException {
    Scenario.playWithOneGroup(
        directory,
        test -> {
          Store store = new Store(test);
          List<String> keys = List.of("box/replaced", "box/open/replaced", "box/deleted");
          keys.forEach(key -> test.put(key, "old"));
          store.enableVersionsUnheard();
          store.order("PUT", "/box/replaced", "new");
          store.order("PUT", "/box/open/replaced", "new");
          store.order("DELETE", "/box/deleted", "");

          for (String key : keys) {
            for (Operation operation : operationsOnVersions()) {
              Response response = store.send(store.user, operation, key, "null");
              if (!operation.name().startsWith("DELETE_OBJECT")) {
                assertThat(response.reply().status()).as("%s", response).isEqualTo(403);
              }
              assertThat(store.order("GET", "/" + key + "?versionId=null", "").reply().text())
                  .as("after %s", response)
                  .isEqualTo("old");
            }
          }
        });
  }

  @Test
  void withoutVersionsTheRightsForTheObjectAreEnough() throws IOException {
    Scenario.playWithOneGroup(
        directory,
        test -> {
          Store store = new Store(test);
          for (Operation operation : operationsOnVersions()) {
            List<String> outcomes = new ArrayList<>();
            for (String version : List.of("", "null")) {
              test.put("plain/key", "present");
              Response response = store.send(store.user, operation, "plain/key", version);
              outcomes.add(
                  response.reply().status() + " " + test.ask("GET", "/kv/plain/key").status());
            }
            assertThat(outcomes.get(1)).as("%s", operation).isEqualTo(outcomes.get(0));
          }
        });
  }

  @Test
  void anExpiredObjectGetsNoTags() throws IOException {
    Scenario.playWithOneGroup(
        directory,
        test -> {
          Store store = new Store(test);
          assertThat(test.client().put(test.cluster().master(), "plain/key?ttl=1", "").status())
              .isEqualTo(201);
          test.pause(Duration.ofMillis(1200));

          assertThat(
                  store
                      .send(store.owner, Operation.PUT_OBJECT_TAGGING, "plain/key", "null")
                      .element("Code"))
              .isEqualTo("NoSuchKey");
        });
  }

  @Test
  void theOwnerTagsAndRestoresTheOldVersion() throws IOException {
    Scenario.playWithOneGroup(
        directory,
        test -> {
          Store store = new Store(test);
          test.put("box/key", "old");
          store.enableVersionsUnheard();
          store.order("DELETE", "/box/key", "");

          for (Operation operation : List.of(Operation.PUT_OBJECT_TAGGING, Operation.COPY_OBJECT)) {
            Response response = store.send(store.owner, operation, "box/key", "null");
            assertThat(response.isDone()).as("%s", response).isTrue();
          }

          assertThat(test.ask("GET", "/kv/box/key").text()).isEqualTo("old");
          assertThat(store.order("GET", "/box/key?tagging=", "").element("Value")).isEqualTo("b");
        });
  }
}
