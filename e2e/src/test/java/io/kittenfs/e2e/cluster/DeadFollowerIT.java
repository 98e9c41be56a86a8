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
import io.kittenfs.simulation.history.History;
import io.kittenfs.simulation.history.Verdict;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With three copies, no request fails when a worker that leads no group is killed. */
class DeadFollowerIT {
  private static final int CLIENTS = 8;
  private static final int WORKERS = 3;
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir private Path directory;

  private final History history = new History();
  private final long seed = Effort.seed();

  @Test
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
        requests.awaitMore(clients, 500);
        follower.kill();
        requests.awaitMore(clients, 500);
        follower.start();
        requests.awaitMore(clients, 500);
        clients.stop();
      }
      cluster.awaitLeaders();
      requests.readAll(follower.url(""));
    }
    Verdict.of(history).assertLinearizable("copies-follower-seed-" + seed);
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
