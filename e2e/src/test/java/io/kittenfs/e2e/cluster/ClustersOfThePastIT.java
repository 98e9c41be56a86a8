package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Hashing;
import io.kittenfs.e2e.EndedProcess;
import io.kittenfs.e2e.dev.DevCluster;
import io.kittenfs.e2e.dev.DevNode;
import io.kittenfs.http.Reply;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.log.BatchApplier;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.eclipse.jetty.http.HttpDateTime;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clusters written by earlier releases, whose nodes were killed, open completely. The name of each
 * archive in {@code resources/stores} is the commit that wrote it. Each cluster in it has a
 * manifest of the stored keys.
 */
class ClustersOfThePastIT {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int WORKERS = 4;
  private static final int GROUP = 65_536;

  /** The row with a copy's position in its log, which also moves when nothing changes. */
  private static final byte[] POSITION = "mapplied".getBytes(StandardCharsets.US_ASCII);

  /** The store of the cluster keys. The other stores are named by the index of a worker. */
  private static final String CLUSTER = "kv";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "28a0042, one",
    "28a0042, moving",
    "3694abe5, one",
    "3694abe5, moving",
    "61637424, one"
  })
  void withOneCopy(String release, String name) throws Exception {
    assertOpensWhole(release, name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3694abe5", "61637424"})
  void withThreeCopies(String release) throws Exception {
    assertOpensWhole(release, "three");
  }

  /**
   * Formats 4 to 7. The third worker was killed halfway through the writes, and the others right
   * after the last one. So this build applies commands that the release has applied to other
   * copies.
   */
  @ParameterizedTest
  @ValueSource(strings = {"0ed88302", "21462f2e", "882c5f2f", "163faeac"})
  void withLogEntriesThatAreStillToBeApplied(String release) throws Exception {
    Path untouched = unpack(release, "three", directory.resolve("untouched"));
    assertThat(appliedCommands(untouched, 2)).isLessThan(appliedCommands(untouched, 0));

    Path data = unpack(release, "three", directory);
    // Further groups would take most of the rows away before they are compared.
    try (DevCluster cluster = DevCluster.open(data, 3, master -> master.withMaxGroups(1))) {
      assertHasAll(cluster, data);
      cluster.master().stop();
      await("all copies have applied the same commands")
          .until(() ->
              IntStream.range(0, 3)
                      .mapToObj(cluster::worker)
                      .map(worker -> worker.send("GET", "/local/groups/" + GROUP + "/status"))
                      .map(status -> status.json().required("applied"))
                      .distinct()
                      .count()
                  == 1);
    }
    List<String> rows = rowsOfCopy(data, 0);
    assertThat(rowsOfCopy(data, 1)).containsExactlyElementsOf(rows);
    assertThat(rowsOfCopy(data, 2)).containsExactlyElementsOf(rows);
  }

  private long appliedCommands(Path data, int worker) throws IOException {
    try (Database copy = openCopy(data, worker)) {
      return BatchApplier.lastCommandIndex(copy::get);
    }
  }

  private List<String> rowsOfCopy(Path data, int worker) throws IOException {
    HexFormat hex = HexFormat.of();
    List<String> rows = new ArrayList<>();
    try (Database copy = openCopy(data, worker);
        Cursor cursor = copy.cursor()) {
      while (cursor.next()) {
        if (!Arrays.equals(cursor.key(), POSITION)) {
          rows.add(hex.formatHex(cursor.key()) + "=" + hex.formatHex(cursor.value()));
        }
      }
    }
    return rows;
  }

  /**
   * Opens the database in which the release kept the copy. A copy that was replaced by another
   * one's rows, instead of applying its log, has none there.
   */
  private Database openCopy(Path data, int worker) throws IOException {
    Path files = data.resolve("worker-" + worker + "/cluster/" + GROUP + "/db");
    assertThat(files).isDirectory();
    return Database.open(files, TestEngine.choose(EngineChoice.AUTO, directory.resolve("native")));
  }

  private void assertOpensWhole(String release, String name) throws Exception {
    Path data = unpack(release, name, directory);
    try (DevCluster cluster = DevCluster.open(data, WORKERS, UnaryOperator.identity())) {
      assertHasAll(cluster, data);
    }
  }

  private static void assertHasAll(DevCluster cluster, Path data) throws IOException {
    JsonNode manifest = JSON.readTree(data.resolve("manifest.json").toFile());
    await("all keys can be reached")
        .until(() ->
            cluster.nodes().stream().allMatch(node -> node.send("GET", "/ready").status() == 200));
    for (Map.Entry<String, JsonNode> store : manifest.path("there").properties()) {
      assertThat(present(cluster, store.getKey(), store.getValue()))
          .containsExactlyInAnyOrderEntriesOf(expected(store.getValue()));
    }
    for (Map.Entry<String, JsonNode> store : manifest.path("gone").properties()) {
      store
          .getValue()
          .forEach(key ->
              assertThat(read(cluster, store.getKey(), key.asText(), 0).status())
                  .as(key.asText())
                  .isEqualTo(404));
    }
    assertThat(listed(cluster)).isEqualTo(expected(manifest.at("/there/kv")).keySet());
    assertThat(cluster.master().send("GET", "/").json().path("next_index").asInt())
        .isGreaterThanOrEqualTo(manifest.path("next_index").asInt());
    manifest
        .path("versions")
        .forEachEntry((key, versions) -> assertVersions(cluster, key, versions));
    Map<String, JsonNode> former = expected(manifest.path("former"));
    if (Instant.now().getEpochSecond() < manifest.path("kept_until").asLong()) {
      former.forEach((key, value) -> assertComesBack(cluster, key, value));
    }
    for (DevNode node : cluster.nodes()) {
      assertThat(node.send("PUT", "/kv/new-" + node.port(), "value=new").status()).isEqualTo(201);
    }
  }

  /** The versions of a key, newest first, as the SHA-256 of each value or the kind of the entry. */
  private static void assertVersions(DevCluster cluster, String key, JsonNode expected) {
    String target = "/kv:versions?key=" + URLEncoder.encode(key, StandardCharsets.UTF_8);
    ObjectNode found = JSON.createObjectNode();
    for (JsonNode entry : cluster.master().send("GET", target).json().path("versions")) {
      String id = entry.path("version").asText();
      Reply value = cluster.master().send("GET", target + "&version=" + id);
      found.put(
          id,
          value.status() == 200
              ? Hashing.sha256().hashBytes(value.body()).toString()
              : entry.path("kind").asText());
    }
    assertThat(found.properties()).as(key).containsExactlyElementsOf(expected.properties());
  }

  private static void assertComesBack(DevCluster cluster, String key, JsonNode value) {
    Reply undo =
        cluster
            .master()
            .send("POST", "/kv:undo?key=" + URLEncoder.encode(key, StandardCharsets.UTF_8));
    assertThat(undo.status()).as(undo.text()).isEqualTo(200);
    assertThat(Hashing.sha256().hashBytes(read(cluster, CLUSTER, key, 0).body()))
        .hasToString(value.path("sha256").asText());
  }

  /** Unpacks a cluster, and names its directories as a {@link DevCluster} does. */
  private Path unpack(String release, String name, Path into)
      throws IOException, InterruptedException {
    String archive = "data-" + release;
    Files.createDirectories(into);
    String file = getClass().getResource("/stores/" + archive + ".tar.gz").getPath();
    EndedProcess tar =
        EndedProcess.of(List.of("tar", "-xzf", file, "-C", into.toString(), archive + "/" + name));
    assertThat(tar.exitCode()).as(tar.output()).isZero();
    Path data = into.resolve(archive).resolve(name);
    for (int i = 0; Files.exists(data.resolve("worker-" + (i + 1))); i++) {
      Files.move(data.resolve("worker-" + (i + 1)), data.resolve("worker-" + i));
    }
    return data;
  }

  /** The keys of a manifest that have not expired, with their values. */
  private static Map<String, JsonNode> expected(JsonNode keys) {
    Map<String, JsonNode> expected = new TreeMap<>();
    keys.properties().stream()
        .filter(key -> !isOver(key.getValue().path("expires").asText()))
        .forEach(key -> expected.put(key.getKey(), key.getValue()));
    return expected;
  }

  private static boolean isOver(String expires) {
    return !expires.isEmpty() && HttpDateTime.parse(expires).toInstant().isBefore(Instant.now());
  }

  /** What the nodes, in turn, return for these keys, in the format of the manifest. */
  private static Map<String, JsonNode> present(DevCluster cluster, String store, JsonNode keys) {
    Map<String, JsonNode> present = new TreeMap<>();
    int turn = 0;
    for (Map.Entry<String, JsonNode> key : keys.properties()) {
      Reply reply = read(cluster, store, key.getKey(), turn++);
      if (reply.status() == 404) {
        continue;
      }
      Map<String, Object> answer = new TreeMap<>();
      key.getValue().fieldNames().forEachRemaining(name -> answer.put(name, reply.header(name)));
      answer.put("status", reply.status());
      answer.put("size", reply.body().length);
      answer.put("sha256", Hashing.sha256().hashBytes(reply.body()).toString());
      present.put(key.getKey(), JSON.valueToTree(answer));
    }
    return present;
  }

  private static Reply read(DevCluster cluster, String store, String key, int turn) {
    String query = "?key=" + URLEncoder.encode(key, StandardCharsets.UTF_8);
    if (store.equals(CLUSTER)) {
      return cluster.nodes().get(turn % cluster.nodes().size()).send("GET", "/kv" + query);
    }
    return cluster.nodes().stream()
        .filter(node -> node.index() == Integer.parseInt(store))
        .findFirst()
        .orElseThrow()
        .send("GET", "/get" + query);
  }

  private static Set<String> listed(DevCluster cluster) throws IOException {
    Set<String> keys = new TreeSet<>();
    String lines =
        cluster.master().client().send("GET", "/kv", "Accept: application/x-ndjson").text();
    for (String line : lines.lines().toList()) {
      keys.add(JSON.readTree(line).path("key").asText());
    }
    return keys;
  }
}
