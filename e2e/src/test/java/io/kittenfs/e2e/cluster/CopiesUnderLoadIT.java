package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.fixture.Effort;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The number of copies of each value changes, and workers join and leave a cluster with three
 * copies, while clients read, write, count and list through all nodes. No acknowledged key is ever
 * missing or stale, no increment is lost or doubled, and every list is complete.
 */
@Tag("nightly")
@Tag("ratis")
class CopiesUnderLoadIT {
  private static final int WORKERS = 3;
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
  void nothingIsWrongWhileNodesAreKilledToo() throws Exception {
    try (Cluster cluster = Cluster.start(directory, WORKERS);
        KeyClient client = new KeyClient(KeyRoutes.CLUSTER)) {
      Load load = new Load(cluster, client);
      load.fill();
      load.tolerance().nodesDie(true);
      try (Clients clients = new Clients()) {
        load.start(clients, seed);
        cluster.replicate(3);
        RandomKills.some(clients, cluster, seed);
        clients.until("there are three copies", TIMEOUT, () -> cluster.isReplicated(true));
        cluster.replicate(1);
        RandomKills.some(clients, cluster, seed + 1);
        clients.until("there is one copy", TIMEOUT, () -> cluster.isReplicated(false));
        clients.stop();
      }
      load.checkAll();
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
