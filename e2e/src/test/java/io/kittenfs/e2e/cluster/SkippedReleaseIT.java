package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.kittenfs.api.ClusterStatus;
import io.kittenfs.e2e.Node;
import io.kittenfs.e2e.NodeSetup;
import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of 1.2.0 is upgraded with all its nodes stopped. Any other way is refused. */
class SkippedReleaseIT {
  private static final String BOTH_WAYS =
      "Stop all machines and upgrade them together, or first upgrade one at a time to 1.3.0.";
  private static final int KEYS = 20;

  @Test
  void releasesThatAreTooFarApartRefuseEachOther(@TempDir Path directory) throws Exception {
    Upgrade upgrade = new Upgrade("882c5f2f", directory);
    try (Cluster cluster =
        Cluster.start(directory, 3, List.of("--replicas", "3"), List.of(), upgrade::earlier)) {
      Node master = cluster.master();
      for (int key = 0; key < KEYS; key++) {
        assertThat(send(master, "PUT", key).statusCode()).isIn(200, 201);
      }

      assertRefusesToStartAlone(upgrade, cluster.worker(0));
      assertNewNodeDoesNotJoin(
          NodeSetup.worker(directory, "new-worker").flags("--master", master.url("")), master);
      assertNewNodeDoesNotJoin(
          NodeSetup.server(directory, "new-machine").flags("--join", master.url("")), master);
      cluster.awaitAllCopies();

      Node forgotten = cluster.worker(2);
      for (Node node : cluster.nodes()) {
        node.kill();
        upgrade.install(node);
      }
      upgrade.revert(forgotten);
      for (Node node : List.of(master, cluster.worker(0), cluster.worker(1), forgotten)) {
        node.start();
      }
      await("the master's refusal").until(() -> forgotten.log().contains(BOTH_WAYS));
      assertHasAllKeys(cluster);

      forgotten.stop();
      upgrade.install(forgotten);
      forgotten.start();
      cluster.awaitAllCopies();
      cluster.worker(0).kill();
      assertHasAllKeys(cluster);
    }
  }

  private static void assertNewNodeDoesNotJoin(NodeSetup setup, Node master) throws Exception {
    try (Node node = setup.launch()) {
      await("the end of the new node").until(() -> !node.isAlive());

      assertThat(node.exitCode()).isNotZero();
      assertThat(node.log()).contains(BOTH_WAYS);
    }
    assertThat(
            WireJson.read(
                    master.send("GET", "/").body().getBytes(StandardCharsets.UTF_8),
                    ClusterStatus.class)
                .nextIndex())
        .isEqualTo(3);
  }

  private static void assertRefusesToStartAlone(Upgrade upgrade, Node worker) throws Exception {
    worker.stop();
    Map<Path, HashCode> before = contents(worker.data());
    upgrade.install(worker);

    worker.launch();

    await("the end of the worker").until(() -> !worker.isAlive());
    assertThat(worker.exitCode()).isNotZero();
    assertThat(worker.log()).contains(BOTH_WAYS);
    assertThat(contents(worker.data())).isEqualTo(before);
    upgrade.revert(worker);
    worker.start();
  }

  /** The lock names the process that last held it. */
  private static Map<Path, HashCode> contents(Path data) throws IOException {
    Map<Path, HashCode> contents = new TreeMap<>();
    for (Path file : FilesBelow.list(data)) {
      if (!file.getFileName().toString().matches("(?i).*lock")) {
        contents.put(file, Hashing.sha256().hashBytes(Files.readAllBytes(file)));
      }
    }
    return contents;
  }

  private static void assertHasAllKeys(Cluster cluster) {
    cluster.awaitLeaders();
    for (int key = 0; key < KEYS; key++) {
      assertThat(send(cluster.master(), "GET", key).body()).isEqualTo("value " + key);
    }
  }

  private static HttpResponse<String> send(Node master, String method, int key) {
    return master.acrossElections(() ->
        master.send(
            method,
            "/kv/box/" + key,
            method.equals("PUT")
                ? BodyPublishers.ofString("value " + key)
                : BodyPublishers.noBody(),
            BodyHandlers.ofString()));
  }
}
