package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.simulation.ChangedRecord;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The alerts and the dashboard work with a Prometheus that scrapes only what the manual names. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "other systems have only 127.0.0.1")
class MonitoringFilesIT {
  /** A metric with its labels. */
  private static final Pattern SELECTOR = Pattern.compile("kittenfs_[a-z_]+(\\{[^}]*})?");

  /** A store without failures has no series for their status codes. */
  private static final Pattern FAILURES = Pattern.compile("status=~\"5[^\"]*\"");

  private static final String DIVERGENT_SLOTS = "kittenfs_groups_divergent_slots";
  private static final int GROUP = 65_536;

  @TempDir private Path directory;
  private final List<Node> servers = new ArrayList<>();
  private Prometheus prometheus;

  @AfterEach
  void stop() {
    if (prometheus != null) {
      prometheus.close();
    }
    servers.forEach(Node::close);
  }

  private void launch(NodeSetup server) throws IOException {
    servers.add(
        server
            .calledWith(new ClientSecurity(Optional.of(GuardedRoutes.SECRET), Optional.empty()))
            .environment("KITTEN_CLUSTER_SECRET", GuardedRoutes.SECRET)
            .environment("KITTEN_BACKUP_TO", directory.resolve("backups").toString())
            .environment("KITTEN_BACKUP_PASSWORD", "a password")
            .flags("--plain-http", "--insecure")
            .launch());
  }

  private int send(String method, String path, int bytes) throws InterruptedException {
    return servers
        .get(0)
        .send(method, path, BodyPublishers.ofByteArray(new byte[bytes]), BodyHandlers.discarding())
        .statusCode();
  }

  private void awaitStore() {
    servers.forEach(Node::awaitHealth);
    await().until(() -> send("GET", "/ready", 0) == 200);
  }

  private void monitor() throws Exception {
    awaitStore();
    await().until(() -> send("PUT", "/kv/monitored/a", 1) / 100 == 2);
    assertThat(send("PUT", "/kv:buckets/monitored/quota?quota_bytes=99&quota_objects=9", 0))
        .isEqualTo(204);
    prometheus = new Prometheus(directory, servers, GuardedRoutes.SECRET);
  }

  private void assertAllHaveData(boolean hasCopies) throws IOException {
    List<String> panels =
        new ObjectMapper()
            .readTree(Prometheus.FILES.resolve("grafana.json").toFile())
            .findValuesAsText("expr");
    List<String> alerts = prometheus.rules().findValuesAsText("query");
    assertThat(panels).hasSizeGreaterThan(10);
    assertThat(alerts).hasSizeGreaterThan(9);
    Stream<String> selectors =
        alerts.stream().flatMap(it -> SELECTOR.matcher(it).results()).map(MatchResult::group);
    List<String> expressions =
        Stream.concat(panels.stream(), selectors)
            .filter(it -> hasCopies || !it.equals(DIVERGENT_SLOTS))
            .map(it -> FAILURES.matcher(it).replaceAll("status=~\"...\""))
            .toList();
    await()
        .untilAsserted(() -> {
          assertThat(expressions).filteredOn(it -> prometheus.query(it).isEmpty()).isEmpty();
          assertThat(prometheus.rules().findValuesAsText("health")).containsOnly("ok");
        });
  }

  private JsonNode firing(String alert) {
    return prometheus.query("ALERTS{alertstate='firing', alertname='" + alert + "'}");
  }

  private JsonNode awaitAlert(String name) {
    return await(name).until(() -> firing(name), series -> !series.isEmpty());
  }

  private List<String> workersWithCommits(String log) {
    return prometheus
        .query("kittenfs_log_batch_commands_count{log='" + log + "'}")
        .findValuesAsText("worker");
  }

  @Test
  void oneDiskThatFillsUp() throws Exception {
    launch(NodeSetup.server(directory, "one").flags("--capacity=100MB", "--min-free=1MB"));
    monitor();
    assertAllHaveData(false);
    assertThat(prometheus.query("ALERTS{alertname='KittenFSDiskNearlyFull'}")).isEmpty();

    assertThat(send("PUT", "/kv/large", 92_000_000)).isEqualTo(201);

    assertThat(awaitAlert("KittenFSDiskNearlyFull").findValuesAsText("worker"))
        .containsExactly("0");
  }

  @Test
  void threeDisksWhoseCopiesDiffer() throws Exception {
    Path second = directory.resolve("second");
    Path third = directory.resolve("third");
    launch(NodeSetup.server(directory, "first").flags(second.toString(), third.toString()));
    monitor();
    assertAllHaveData(true);
    await().until(() -> workersWithCommits("groups").size() == 3);
    assertThat(prometheus.query("ALERTS{alertname='KittenFSCopiesDiffer'}")).isEmpty();

    // Without a majority of equal copies, none is replaced, and the difference lasts.
    servers.get(0).stop();
    for (Path disk : List.of(second, third, third)) {
      ChangedRecord.plantIn(
          disk.resolve("worker/cluster/" + GROUP), Engine.choose(EngineChoice.JAVA, directory));
    }
    servers.get(0).start();

    // A new leader forgets the comparison of the one before it.
    await()
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> {
          assertThat(send("POST", "/groups/" + GROUP + "/scrub", 0)).isEqualTo(202);
          assertThat(firing("KittenFSCopiesDiffer").findValuesAsText("group"))
              .containsExactly(Integer.toString(GROUP));
        });
  }

  @Test
  void threeMachinesOfWhichOneStops() throws Exception {
    int port = LeasedPorts.nextInARow(3);
    List<String> hosts = List.of("127.0.0.2", "127.0.0.3", "127.0.0.4");
    String join = hosts.stream().map(it -> it + ":" + port).collect(Collectors.joining(","));
    for (String host : hosts) {
      launch(NodeSetup.server(directory, host).host(host).at(port).flags("--join=" + join));
    }
    monitor();
    assertAllHaveData(true);
    await().until(() -> workersWithCommits("groups").size() == 3);

    servers.get(2).kill();

    assertThat(awaitAlert("KittenFSWorkerDown")).hasSize(1);
  }
}
