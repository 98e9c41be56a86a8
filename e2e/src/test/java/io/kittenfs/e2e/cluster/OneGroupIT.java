package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.e2e.Node;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With {@code --max-groups 1} one group has all keys, and further workers are spares. */
class OneGroupIT {
  @Test
  void aSpareReplacesTheLeaderAndGetsNoGroupOfItsOwn(@TempDir Path directory) throws Exception {
    List<String> flags = List.of("--replicas", "3", "--max-groups", "1");
    try (Cluster cluster = Cluster.start(directory, 3, flags, List.of(), usual -> usual)) {
      cluster.awaitLeaders();
      assertThat(
              cluster
                  .worker(1)
                  .send(
                      "PUT",
                      "/kv/mood",
                      BodyPublishers.ofString("happy"),
                      BodyHandlers.discarding())
                  .statusCode())
          .isEqualTo(201);

      Node spare = cluster.addWorker();
      cluster.drain(0);
      await("the spare has replaced the leader")
          .atMost(Duration.ofMinutes(2))
          .until(() -> members(cluster).equals(List.of("1", "2", "3")) && cluster.isAtRest());

      assertThat(cluster.json("/groups")).hasSize(1);
      assertThat(cluster.master().acrossElections(() -> spare.send("GET", "/kv/mood")).body())
          .isEqualTo("happy");
    }
  }

  private static List<String> members(Cluster cluster) throws Exception {
    return cluster.json("/groups").get(0).get("members").findValuesAsText("worker").stream()
        .sorted()
        .toList();
  }
}
