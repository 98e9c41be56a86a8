package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kittenfs.e2e.Node;
import io.kittenfs.e2e.NodeSetup;
import io.kittenfs.fixture.Effort;
import io.kittenfs.simulation.clients.Clients;
import io.kittenfs.simulation.clients.RandomRequests;
import io.kittenfs.simulation.clients.Tolerance;
import io.kittenfs.simulation.history.History;
import io.kittenfs.simulation.history.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Upgrades the nodes of an earlier release one by one while clients read and write, and checks
 * their answers. {@code .ci/run} builds the releases, and names their directory in {@code
 * -Dkittenfs.releases}.
 */
final class Upgrade {
  /** The commit of the previous release. */
  static final String PREVIOUS = "163faeac";

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final Path jars;
  private final Path directory;

  private final Set<String> upgraded = ConcurrentHashMap.newKeySet();

  /** Skips the test if the release of this commit was not built. */
  Upgrade(String commit, Path directory) {
    this.jars = Path.of(System.getProperty("kittenfs.releases", ""), commit).toAbsolutePath();
    this.directory = directory;
    assumeTrue(Files.isDirectory(jars), "needs the release " + commit + ", which .ci/run builds");
  }

  /** Makes the next start of a node use this release. */
  void install(Node node) {
    upgraded.add(node.name());
  }

  /** Makes it use the earlier release again. */
  void revert(Node node) {
    upgraded.remove(node.name());
  }

  /** Makes a node run the earlier release until it is upgraded. */
  NodeSetup earlier(NodeSetup node) {
    String role = node.name().startsWith("master") ? "master" : "worker";
    Path jar = jars.resolve("kittenfs-" + role + ".jar");
    return node.jar(() -> upgraded.contains(node.name()) ? NodeSetup.jar(role) : jar);
  }

  private void upgrade(Cluster cluster, Node node, Clients clients) throws Exception {
    node.stop();
    install(node);
    node.start();
    clients.until(
        node.name() + " is back",
        TIMEOUT,
        () -> cluster.master().send("GET", "/ready").statusCode() == 200);
  }

  void withThreeCopies() throws Exception {
    History history = new History();
    try (Cluster cluster =
            Cluster.start(directory, 3, List.of("--replicas", "3"), List.of(), this::earlier);
        KeyClient keys = new KeyClient(KeyRoutes.CLUSTER)) {
      List<String> earlier = versions(cluster);
      RandomRequests requests = new RandomRequests(keys, Tolerance.whileNodesDie(), history);
      try (Clients clients = new Clients()) {
        requests.start(clients, 3, cluster::urls, Effort.seed());
        requests.awaitMore(clients, 100);
        upgrade(cluster, cluster.master(), clients);
        for (Node worker : cluster.workers()) {
          upgrade(cluster, worker, clients);
          cluster.awaitAllCopies();
          await("a batch between two elections").untilAsserted(() -> changeManyKeys(cluster, keys));
          requests.awaitMore(clients, 100);
        }
        clients.stop();
      }
      assertThat(versions(cluster)).hasSize(3).noneMatch(earlier::contains);
      cluster.awaitLeaders();
      requests.readAll(cluster.master().url(""));
    }
    Verdict.of(history).assertLinearizable("upgrade-seed-" + Effort.seed());
  }

  private static void changeManyKeys(Cluster cluster, KeyClient keys) throws Exception {
    Node node = cluster.master();
    String id = UUID.randomUUID().toString().replace("-", "");
    keys.batch(
        node.url(""),
        List.of(
            Map.of("put", ".s3/" + id, "value", "box/" + id),
            Map.of("put", "many/" + id, "value", ""),
            Map.of("delete", "many/" + id)));
    assertThat(node.send("GET", "/box?uploads&AWSAccessKeyId=any&Signature=any").body())
        .contains("<UploadId>" + id);
  }

  private static List<String> versions(Cluster cluster) throws IOException, InterruptedException {
    return cluster.json("/workers").findValuesAsText("version");
  }

  void whileSlotsMoveFromOldWorkersToNewOnes() throws Exception {
    upgraded.add("worker2");
    try (Cluster cluster = Cluster.start(directory, 2, List.of(), List.of(), this::earlier);
        KeyClient client = new KeyClient(KeyRoutes.CLUSTER)) {
      Load load = new Load(cluster, client);
      load.fill();
      load.tolerance().nodesDie(true);
      try (Clients clients = new Clients()) {
        load.start(clients, Effort.seed());
        upgrade(cluster, cluster.master(), clients);
        cluster.addWorker();
        clients.until("the new worker has its share", TIMEOUT, () -> cluster.isSpreadOver(3));
        cluster.drain(0);
        clients.until(
            "an old worker is empty",
            TIMEOUT,
            () -> !Cluster.slotCounts(cluster.master()).containsKey(0));
        upgrade(cluster, cluster.worker(0), clients);
        upgrade(cluster, cluster.worker(1), clients);
        clients.stop();
      }
      awaitAllKeysAtEveryNode(cluster);
      // Those to nodes that were restarted are broken, and the client repeats no request.
      client.closeIdleConnections();
      load.checkAll();
    }
  }

  /** A worker learns later than the master that another one is no longer down. */
  private static void awaitAllKeysAtEveryNode(Cluster cluster) {
    for (Node node : cluster.nodes()) {
      await(node.name() + " reaches all groups")
          .until(() -> node.send("GET", "/kv?limit=1").statusCode() == 200);
    }
  }
}
