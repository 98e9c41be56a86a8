package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.e2e.minio.ReadingProxy.Fault;
import io.kittenfs.http.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What the passes of {@code kittenfs import} change, what they refuse, and what they leave alone.
 */
@EnabledOnOs(OS.LINUX)
class PassesOfAMoveIT {
  private static final String VERSIONS_ON =
      "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>";

  @AutoClose private static ServerProcess old;
  @AutoClose private static ServerProcess store;

  @AutoClose private ReadingProxy proxy;
  private String bucket;
  private Move move;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    old = ServerProcess.minio(directory.resolve("old"));
    store = ServerProcess.kittenfs(directory.resolve("new"), Map.of());
  }

  @BeforeEach
  void createBucket() throws IOException {
    bucket = "b" + UUID.randomUUID();
    proxy = new ReadingProxy(() -> old);
    move = new Move(proxy.url() + "/" + bucket, Move.ROOT_KEYS, store);
    send(old, "PUT", "", "");
  }

  @CanIgnoreReturnValue
  private Reply send(
      ServerProcess server, String method, String rest, String body, String... headers) {
    Reply reply = server.root().s3(method, "/" + bucket + rest, body, headers);
    assertThat(reply.status()).as(reply::text).isLessThan(300);
    return reply;
  }

  /** The body, or else the status. */
  private String here(String rest) {
    Reply reply = store.root().s3("GET", "/" + bucket + rest, "");
    return reply.status() == 200 ? reply.text() : Integer.toString(reply.status());
  }

  private static String tags(String value) {
    return "<Tagging><TagSet><Tag><Key>a</Key><Value>"
        + value
        + "</Value></Tag></TagSet></Tagging>";
  }

  private void answer(String requestPattern, Fault fault) {
    proxy.disturb(request ->
        request.lines().findFirst().orElseThrow().matches(requestPattern) ? fault : Fault.NONE);
  }

  @Test
  void aPassReadsOnlyTheNewVersionOfAKey() {
    send(old, "PUT", "?versioning", VERSIONS_ON);
    String first = send(old, "PUT", "/a", "first").header("x-amz-version-id");
    move.succeed();
    String second = send(old, "PUT", "/a", "second").header("x-amz-version-id");
    var _ = proxy.takeRequests();

    move.succeed();

    assertThat(proxy.takeRequests())
        .filteredOn(it -> it.contains("/a?"))
        .singleElement()
        .asString()
        .contains(second);
    assertThat(here("/a")).isEqualTo("second");
    assertThat(here("/a?versionId=" + first)).isEqualTo("first");

    send(old, "DELETE", "/a?versionId=" + second, "");
    assertThat(move.succeed()).contains("1 outdated version was removed");
    assertThat(here("/a")).isEqualTo("first");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatWasChangedHereStaysAndIsNamed(boolean hasVersions) {
    if (hasVersions) {
      send(old, "PUT", "?versioning", VERSIONS_ON);
    }
    List<String> keys = List.of("/replaced", "/deleted", "/tagged", "/moved");
    keys.forEach(key -> send(old, "PUT", key, "first"));
    move.succeed();
    send(store, "PUT", "/replaced", "ours");
    send(store, "DELETE", "/deleted", "");
    send(store, "PUT", "/tagged?tagging", tags("ours"));
    send(store, "PUT", "/both", "ours");
    send(store, "PUT", "/only-here", "ours");
    String etag = store.root().basic("HEAD", "/kv/" + bucket + "/moved", "").header("ETag");
    assertThat(
            store
                .root()
                .basic(
                    "POST",
                    "/kv:move?key=%1$s/moved&to=%1$s/renamed".formatted(bucket),
                    "",
                    "If-Match: " + etag)
                .status())
        .isLessThan(300);
    List.of("/replaced", "/tagged", "/both").forEach(key -> send(old, "PUT", key, "theirs"));

    assertThat(move.fail("--final"))
        .contains(
            Stream.of("replaced", "tagged", "both")
                .map(key -> "conflicts: " + bucket + "/" + key)
                .toList())
        .doesNotContain("only-here", "renamed", "has ended");
    move.succeed("--final", "--leave-behind=conflicts");

    assertThat(Stream.of("/replaced", "/both", "/only-here").map(this::here)).containsOnly("ours");
    assertThat(Stream.of("/deleted", "/moved").map(this::here)).containsOnly("404");
    assertThat(here("/renamed")).isEqualTo("first");
    assertThat(here("/tagged?tagging")).contains("ours");
  }

  @Test
  void theLastPassBringsTagsLocksAndRulesAndEndsTheMove() {
    send(old, "DELETE", "", "");
    send(old, "PUT", "", "", "x-amz-bucket-object-lock-enabled: true");
    send(old, "PUT", "?lifecycle", expiry(""));
    send(old, "PUT", "/a", "first", "x-amz-object-lock-legal-hold: ON");
    move.succeed();
    assertThat(here("?lifecycle")).isEqualTo("404");
    send(old, "PUT", "/a?tagging", tags("later"));

    move.succeed("--final");

    assertThat(here("/a?tagging")).contains("later");
    assertThat(here("/a?legal-hold")).contains("ON");
    assertThat(here("?lifecycle")).contains("soon");
    send(old, "PUT", "/late", "late");
    assertThat(move.fail()).contains("its move has ended");
    assertThat(here("/late")).isEqualTo("404");
  }

  @Test
  void theFirstPassNamesWhatALongLockNeeds() {
    send(old, "DELETE", "", "");
    send(old, "PUT", "", "", "x-amz-bucket-object-lock-enabled: true");
    send(
        old,
        "PUT",
        "/a",
        "first",
        "x-amz-object-lock-mode: GOVERNANCE",
        "x-amz-object-lock-retain-until-date: 2099-01-01T00:00:00Z");

    assertThat(move.succeed()).contains("Its locks need a store with --max-retention");
  }

  @Test
  void theVersionThatTheSourceCallsTheLatestIsThePresentOne() {
    send(old, "PUT", "?versioning", VERSIONS_ON);
    send(old, "PUT", "/a", "first");
    String second = send(old, "PUT", "/a", "second").header("x-amz-version-id");
    answer(".*[?&]versions\\b.*", Fault.OLDER_IS_LATEST);

    move.succeed();

    assertThat(here("/a")).isEqualTo("first");
    assertThat(here("/a?versionId=" + second)).isEqualTo("second");
    assertThat(move.succeed()).contains("2 were here already");
  }

  @Test
  void theStoreIsNotItsOwnSource() {
    send(store, "PUT", "", "");
    send(store, "PUT", "/a", "only copy");

    assertThat(new Move(store.url() + "/" + bucket, Move.ROOT_KEYS, store).fail("--final"))
        .contains("Is the source this store", "Nothing was written")
        .doesNotContain("rm --forever");
  }

  @Test
  void aPublicBucketHerePublishesNothingOfTheSource() {
    send(old, "PUT", "/a", "private");
    send(store, "PUT", "", "");
    send(store, "PUT", "?policy", publicPolicy());

    assertThat(move.fail("--leave-behind=conflicts"))
        .contains("has public folders or lifecycle rules here");

    assertThat(here("/a")).isEqualTo("404");
  }

  @ParameterizedTest
  @ValueSource(strings = {"other", "pub/ours", "tmp/ours"})
  void theRulesOfTheSourceArriveUnlessTheyCoverAnObjectOfTheStore(String key) {
    send(old, "PUT", "?policy", publicPolicy());
    send(old, "PUT", "?lifecycle", expiry("tmp/"));
    move.succeed();
    send(store, "PUT", "/a-private", "private");
    send(store, "PUT", "/" + key, "private");

    if (key.equals("other")) {
      move.succeed("--final");
    } else {
      assertThat(move.fail("--final", "--leave-behind=conflicts"))
          .contains("written here, such as " + bucket + "/" + key);
      move.succeed("--final", "--leave-behind=policies,settings");
    }

    assertThat(here("?policy").equals("404")).isEqualTo(key.startsWith("pub/"));
    assertThat(here("?lifecycle").equals("404")).isEqualTo(key.startsWith("tmp/"));
  }

  private static String expiry(String prefix) {
    return "<LifecycleConfiguration><Rule><ID>soon</ID><Status>Enabled</Status><Filter><Prefix>%s</Prefix></Filter><Expiration><Days>9</Days></Expiration></Rule></LifecycleConfiguration>"
        .formatted(prefix);
  }

  private String publicPolicy() {
    return """
    {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*",
      "Action": "s3:GetObject", "Resource": "arn:aws:s3:::%s/pub/*"}]}\
    """
        .formatted(bucket);
  }

  @Test
  void aNewBucketOfTheSameNameDestroysNoVersion() {
    send(old, "PUT", "?versioning", VERSIONS_ON);
    String id = send(old, "PUT", "/a", "first").header("x-amz-version-id");
    move.succeed();
    send(old, "DELETE", "/a?versionId=" + id, "");
    send(old, "DELETE", "", "");
    send(old, "PUT", "", "");

    assertThat(move.fail()).contains("was deleted and created again");

    assertThat(here("/a")).isEqualTo("first");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSourceThatIsClearedOutDeletesNothing(boolean hasVersions) {
    if (hasVersions) {
      send(old, "PUT", "?versioning", VERSIONS_ON);
    }
    List<String> versions =
        Stream.of("/a", "/b", "/c")
            .map(key -> {
              Reply stored = send(old, "PUT", key, "only copy");
              return key + (hasVersions ? "?versionId=" + stored.header("x-amz-version-id") : "");
            })
            .toList();
    move.succeed();
    versions.subList(0, 2).forEach(version -> send(old, "DELETE", version, ""));

    assertThat(move.fail("--final")).contains("no longer has 2 of the 3 versions", "--force");
    assertThat(versions).allMatch(version -> here(version).equals("only copy"));

    move.succeed("--final", "--force");
    assertThat(versions.stream().map(this::here)).containsExactly("404", "404", "only copy");
  }

  @Test
  void aSourceThatIsRefilledUnderTheSameNamesDestroysNoVersion() {
    send(old, "PUT", "?versioning", VERSIONS_ON);
    String id = send(old, "PUT", "/a", "only copy").header("x-amz-version-id");
    move.succeed();
    send(old, "DELETE", "/a?versionId=" + id, "");
    send(old, "PUT", "/a", "");

    assertThat(move.fail()).contains("--force");

    assertThat(here("/a")).isEqualTo("only copy");
  }

  @Test
  void aWriteWhileLocksAreSetKeepsTheMoveOpenAndIsNamed() {
    send(old, "DELETE", "", "");
    send(old, "PUT", "", "", "x-amz-bucket-object-lock-enabled: true");
    send(old, "PUT", "/a", "first", "x-amz-object-lock-legal-hold: ON");
    move.succeed();
    proxy.disturb(_ -> {
      if (here("/a?legal-hold").contains("ON")) {
        send(old, "PUT", "/a", "late");
        send(old, "PUT", "/late", "late");
      }
      return Fault.NONE;
    });

    assertThat(move.fail("--final")).contains("The source has changed during the last pass");

    proxy.disturb(_ -> Fault.NONE);
    assertThat(move.fail("--final")).contains("conflicts: " + bucket + "/a: it is locked here");
    move.succeed("--final", "--leave-behind=conflicts");
    assertThat(here("/late")).isEqualTo("late");
  }

  @Test
  void olderContentThatStaysAndAnEtagThatIsIgnoredAreNamed() {
    send(old, "PUT", "/a", "older");
    move.succeed();
    send(old, "PUT", "/a", "newer");
    answer("GET .*/a .*", Fault.DAMAGED);

    assertThat(move.succeed("--leave-behind=damaged")).contains("/a: keeps the older content");
    assertThat(here("/a")).isEqualTo("older");

    assertThat(move.succeed("--leave-behind=etags"))
        .contains("/a: imported although the bytes do not match", "1 could not be proved");
  }

  @Test
  void aWriteDuringTheLastPassKeepsTheMoveOpen() {
    send(old, "PUT", "/a", "first");
    proxy.disturb(request -> {
      if (request.startsWith("GET /" + bucket + "/a ")) {
        send(old, "PUT", "/late", "late");
      }
      return Fault.NONE;
    });

    assertThat(move.fail("--final")).contains("The source has changed during the last pass");

    move.succeed("--final");
    assertThat(here("/late")).isEqualTo("late");
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 1_000_000})
  void wrongBytesAreNotStored(int size) {
    send(old, "PUT", "/a", "x".repeat(size));
    answer("GET .*/a .*", Fault.DAMAGED);

    assertThat(move.fail()).contains("damaged: " + bucket + "/a");

    assertThat(here("/a")).isEqualTo("404");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\\?versioning",
        "\\?object-lock",
        "\\?policy",
        "list-type",
        "/a\\?tagging",
        "/a "
      })
  void whatTheSourceRefusesToShowIsAnErrorAndDeletesNothing(String request) {
    send(old, "PUT", "/a", "first");
    move.succeed();
    answer(".*" + request + ".*", Fault.REFUSED);

    assertThat(move.fail("--final")).contains("403").doesNotContain("has ended");

    assertThat(here("/a")).isEqualTo("first");
  }

  @Test
  void anObjectThatAListOmitsStays() {
    send(old, "PUT", "/a/b", "hidden");
    send(old, "PUT", "/listed", "listed");
    move.succeed();
    // MinIO does not list a key below an object.
    send(old, "PUT", "/a", "above");

    assertThat(move.succeed()).contains("the source still has a version that it has not listed");

    assertThat(here("/a/b")).isEqualTo("hidden");
  }
}
