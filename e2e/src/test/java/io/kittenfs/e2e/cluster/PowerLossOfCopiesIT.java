package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.e2e.Node;
import io.kittenfs.fixture.Effort;
import io.kittenfs.simulation.clients.Clients;
import io.kittenfs.simulation.clients.RandomRequests;
import io.kittenfs.simulation.clients.Tolerance;
import io.kittenfs.simulation.history.History;
import io.kittenfs.simulation.history.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * All three machines lose power at the same time during writes, and two or three disks keep only
 * parts of what was not synced. No acknowledged write is lost.
 */
class PowerLossOfCopiesIT {
  private static final int CLIENTS = 8;
  private static final int WORKERS = 3;
  private static final int ROUNDS = Effort.share(20);
  private static final int MAX_ROUNDS = 8;
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  @TempDir private Path directory;

  private final History history = new History();
  private final long seed = Effort.seed();
  private final Random random = new Random(seed);

  @Test
  void nothingIsLost() throws Exception {
    try (Cluster cluster = Cluster.startWithThreeCopies(directory, WORKERS);
        KeyClient keys = new KeyClient(KeyRoutes.CLUSTER)) {
      RandomRequests requests =
          RandomRequests.ofSmallValues(keys, Tolerance.whileNodesDie(), history);
      try (Clients clients = new Clients()) {
        requests.start(clients, CLIENTS, cluster::urls, seed);
        // More rounds if, by chance, no worker was writing when the power failed.
        for (int round = 0; round < ROUNDS || (torn(cluster) < 2 && round < MAX_ROUNDS); round++) {
          int enough = requests.answered() + 500;
          clients.until("enough requests", TIMEOUT, () -> requests.answered() >= enough);
          loseThePower(cluster, 2 + round % 2);
        }
        clients.stop();
      }
      requests.readAll(cluster.master().url(""));
      assertThat(torn(cluster)).isGreaterThanOrEqualTo(2);
    }
    Verdict.of(history).assertLinearizable("copies-power-seed-" + seed);
  }

  /** The number of workers that found an incomplete entry at the end of a log. */
  private static long torn(Cluster cluster) {
    return cluster.workers().stream()
        .filter(worker -> worker.log().contains("and was never acknowledged; removed it"))
        .count();
  }

  private void loseThePower(Cluster cluster, int disksInParts) throws Exception {
    for (Node worker : cluster.workers()) {
      worker.kill();
    }
    for (int i = 0; i < disksInParts; i++) {
      new LostPower(directory.resolve("worker" + i), random).happen();
    }
    for (Node worker : cluster.workers()) {
      worker.start();
    }
    cluster.awaitLeaders();
  }
}
