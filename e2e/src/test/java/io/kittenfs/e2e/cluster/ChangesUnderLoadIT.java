package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.fixture.Effort;
import io.kittenfs.simulation.clients.Clients;
import io.kittenfs.simulation.clients.RandomRequests;
import io.kittenfs.simulation.history.History;
import io.kittenfs.simulation.history.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No request fails while workers join and leave, or the number of copies changes. Torture makes the
 * same changes during faults.
 */
class ChangesUnderLoadIT {
  private static final int WORKERS = 3;
  private static final int CLIENTS = 8;
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  @TempDir private Path directory;

  private final long seed = Effort.seed();

  @Test
  void nothingFailsWhileOneCopyBecomesThreeAndThreeBecomeOne() throws Exception {
    try (Cluster cluster = Cluster.start(directory, WORKERS);
        KeyClient client = new KeyClient(KeyRoutes.CLUSTER)) {
      Load load = new Load(cluster, client);
      load.fill();
      try (Clients clients = new Clients()) {
        load.start(clients, seed);
        cluster.replicate(3);
        clients.until("there are three copies", TIMEOUT, () -> cluster.isReplicated(true));
        cluster.replicate(1);
        clients.until("there is one copy", TIMEOUT, () -> cluster.isReplicated(false));
        clients.stop();
      }
      load.checkAll();
    }
  }

  @Test
  void nothingFailsWhileWorkersJoinAndOneLeaves() throws Exception {
    try (Cluster cluster = Cluster.start(directory, WORKERS, Cluster.NOBODY_DIES);
        KeyClient client = new KeyClient(KeyRoutes.CLUSTER)) {
      Load load = new Load(cluster, client);
      load.fill();
      History history = new History();
      RandomRequests requests = new RandomRequests(client, load.tolerance(), history);
      try (Clients clients = new Clients()) {
        load.start(clients, seed);
        requests.start(clients, CLIENTS, cluster::urls, seed);
        cluster.addWorker();
        cluster.addWorker();
        clients.until(
            "the new workers have their share", TIMEOUT, () -> cluster.isSpreadOver(WORKERS + 2));
        cluster.drain(1);
        clients.until("one worker has no slots", TIMEOUT, () -> cluster.isSpreadOver(WORKERS + 1));
        clients.stop();
      }
      assertThat(Cluster.slotCounts(cluster.master())).doesNotContainKey(1);
      load.checkAll();
      requests.readAll(cluster.master().url(""));
      Verdict.of(history).assertLinearizable("joins");
    }
  }

  @Test
  void nothingFailsWhileWorkersJoinThreeCopiesAndTwoLeave() throws Exception {
    try (Cluster cluster = Cluster.startWithThreeCopies(directory, WORKERS);
        KeyClient client = new KeyClient(KeyRoutes.CLUSTER)) {
      Load load = new Load(cluster, client);
      load.fill();
      try (Clients clients = new Clients()) {
        load.start(clients, seed);
        cluster.addWorker();
        clients.until("the fourth worker has its share", TIMEOUT, () -> cluster.isSpreadOver(4));
        cluster.addWorker();
        clients.until("the fifth worker has its share", TIMEOUT, () -> cluster.isSpreadOver(5));
        // Other members take over the leadership of their groups, which takes a moment.
        load.tolerance().nodesDie(true);
        for (int leaves = 1; leaves <= 2; leaves++) {
          int worker = leaves;
          cluster.drain(worker);
          clients.until(
              "worker " + worker + " has no copies", TIMEOUT, () -> !cluster.hasCopies(worker));
        }
        clients.stop();
      }
      // A worker that lost an election leads its group again later.
      await()
          .untilAsserted(
              () -> assertThat(Cluster.slotCounts(cluster.master())).containsOnlyKeys(0, 3, 4));
      load.checkAll();
      for (int leaves = 1; leaves <= 2; leaves++) {
        String worker = "/workers/" + leaves;
        await(worker + " is removed")
            .until(() -> cluster.master().send("DELETE", worker).statusCode() == 200);
      }
    }
  }
}
