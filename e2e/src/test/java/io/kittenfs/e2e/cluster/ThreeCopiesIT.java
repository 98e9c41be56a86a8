package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kittenfs.e2e.Node;
import io.kittenfs.fixture.Effort;
import io.kittenfs.simulation.clients.Clients;
import io.kittenfs.simulation.clients.RandomRequests;
import io.kittenfs.simulation.clients.Tolerance;
import io.kittenfs.simulation.history.Answer;
import io.kittenfs.simulation.history.History;
import io.kittenfs.simulation.history.Verdict;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * With three copies of every value, no acknowledged write is lost or read in an older state while
 * one or all workers die or freeze.
 */
@Tag("ratis")
class ThreeCopiesIT {
  private static final int CLIENTS = 8;
  private static final int WORKERS = 3;
  private static final int FAULTS = Effort.share(20);
  private static final int MAX_PAUSE_MILLIS = 2_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(30);
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir private Path directory;

  private final History history = new History();
  private final long seed = Effort.seed();

  /** Each worker leads a group. At the end, the majority depends on the one that was killed. */
  @Test
  @Tag("full")
  void nothingIsLostNorStaleWhenALeaderIsKilled() throws Exception {
    try (Cluster cluster = Cluster.startWithThreeCopies(directory, WORKERS);
        KeyClient keys = new KeyClient(KeyRoutes.CLUSTER)) {
      RandomRequests requests = new RandomRequests(keys, Tolerance.whileNodesDie(), history);
      try (Clients clients = new Clients()) {
        requests.start(clients, CLIENTS, cluster::urls, seed);
        awaitAnswers(clients, requests);
        cluster.worker(0).kill();
        awaitAnswers(clients, requests);
        clients.stop();
      }
      cluster.worker(0).start();
      cluster.awaitAllCopies();
      cluster.worker(1).kill();
      cluster.awaitLeaders();
      requests.readAll(cluster.master().url(""));
    }
    Verdict.of(history).assertLinearizable("copies-leader-seed-" + seed);
  }

  @Test
  @Tag("nightly")
  void nothingIsLostNorStaleWhileWorkersDie() throws Exception {
    try (Cluster cluster = Cluster.startWithThreeCopies(directory, WORKERS);
        KeyClient keys = new KeyClient(KeyRoutes.CLUSTER)) {
      RandomRequests requests = new RandomRequests(keys, Tolerance.whileNodesDie(), history);
      try (Clients clients = new Clients()) {
        requests.start(clients, CLIENTS, cluster::urls, seed);
        try (RandomKills kills = new RandomKills(cluster::nodes, seed).start()) {
          clients.until("some nodes were killed", TIMEOUT, () -> kills.kills() >= FAULTS);
          kills.stop();
        }
        clients.stop();
      }
      cluster.awaitLeaders();
      requests.readAll(cluster.master().url(""));
    }
    Verdict.of(history).assertLinearizable("copies-kills-seed-" + seed);
  }

  @Test
  @Tag("nightly")
  @DisabledOnOs(OS.WINDOWS)
  void nothingIsLostNorStaleWhileWorkersFreeze() throws Exception {
    try (Cluster cluster = Cluster.startWithThreeCopies(directory, WORKERS);
        KeyClient keys = new KeyClient(KeyRoutes.CLUSTER)) {
      RandomRequests requests = new RandomRequests(keys, Tolerance.whileNodesDie(), history);
      try (Clients clients = new Clients()) {
        requests.start(clients, CLIENTS, cluster::urls, seed);
        try (RandomPauses pauses =
            new RandomPauses(cluster.workers(), seed, MAX_PAUSE_MILLIS).start()) {
          clients.until("some nodes were frozen", TIMEOUT, () -> pauses.pauses() >= FAULTS);
          pauses.stop();
        }
        clients.stop();
      }
      cluster.awaitLeaders();
      requests.readAll(cluster.master().url(""));
    }
    Verdict.of(history).assertLinearizable("copies-pauses-seed-" + seed);
  }

  @Test
  @Tag("nightly")
  void allDieAtOnceAndComeBackWithEverything() throws Exception {
    try (Cluster cluster = Cluster.startWithThreeCopies(directory, WORKERS);
        KeyClient keys = new KeyClient(KeyRoutes.CLUSTER)) {
      RandomRequests requests = new RandomRequests(keys, Tolerance.whileNodesDie(), history);
      try (Clients clients = new Clients()) {
        requests.start(clients, CLIENTS, cluster::urls, seed);
        for (int fault = 0; fault < 2; fault++) {
          int enough = requests.answered() + 300;
          clients.until("enough requests", TIMEOUT, () -> requests.answered() >= enough);
          for (Node node : cluster.nodes()) {
            node.kill();
          }
          for (Node node : cluster.nodes()) {
            node.start();
          }
          cluster.awaitLeaders();
        }
        clients.stop();
      }
      requests.readAll(cluster.worker(1).url(""));
    }
    assertThat(history.operations()).anyMatch(it -> it.answer() instanceof Answer.Unknown);
    Verdict.of(history).assertLinearizable("copies-all-die-seed-" + seed);
  }

  @Test
  @Tag("nightly")
  void nobodyNoticesThatAFollowerDied() throws Exception {
    try (Cluster cluster = Cluster.startWithThreeCopies(directory, WORKERS);
        KeyClient keys = new KeyClient(KeyRoutes.CLUSTER)) {
      Node follower = cluster.worker(2);
      leadElsewhere(cluster, 2);
      Tolerance nothing = new Tolerance();
      RandomRequests requests = new RandomRequests(keys, nothing, history);
      List<String> others =
          List.of(cluster.master().url(""), cluster.worker(0).url(""), cluster.worker(1).url(""));
      try (Clients clients = new Clients()) {
        requests.start(clients, CLIENTS, () -> others, seed);
        awaitAnswers(clients, requests);
        follower.kill();
        awaitAnswers(clients, requests);
        follower.start();
        awaitAnswers(clients, requests);
        clients.stop();
      }
      cluster.awaitLeaders();
      requests.readAll(follower.url(""));
    }
    Verdict.of(history).assertLinearizable("copies-follower-seed-" + seed);
  }

  private static void awaitAnswers(Clients clients, RandomRequests requests) {
    int enough = requests.answered() + 500;
    clients.until("requests were answered", TIMEOUT, () -> requests.answered() >= enough);
  }

  /** Makes worker 0 the leader of the groups that this worker leads. */
  private static void leadElsewhere(Cluster cluster, int worker) throws Exception {
    for (JsonNode group : groups(cluster)) {
      if (group.path("leader").asInt(-1) == worker) {
        HttpResponse<String> answer =
            cluster
                .master()
                .send(
                    "POST",
                    "/groups/" + group.path("id").asInt() + "/lead?worker=0",
                    BodyPublishers.noBody(),
                    BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
      }
    }
    await("worker " + worker + " leads nothing")
        .atMost(Duration.ofMinutes(1))
        .until(
            () ->
                groups(cluster).findValues("leader").stream()
                    .noneMatch(it -> it.asInt() == worker));
  }

  private static JsonNode groups(Cluster cluster) throws Exception {
    return JSON.readTree(cluster.master().send("GET", "/groups").body());
  }
}
