package io.kittenfs.e2e.cluster;

import io.kittenfs.fixture.Effort;
import io.kittenfs.simulation.clients.Clients;
import io.kittenfs.simulation.clients.RandomRequests;
import io.kittenfs.simulation.clients.Tolerance;
import io.kittenfs.simulation.history.History;
import io.kittenfs.simulation.history.Verdict;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * With three copies of every value, no acknowledged write is lost or read in an older state when a
 * leader is killed. The simulation and torture have further faults.
 */
class ThreeCopiesIT {
  private static final int CLIENTS = 8;
  private static final int WORKERS = 3;

  @TempDir private Path directory;

  private final History history = new History();
  private final long seed = Effort.seed();

  /** Each worker leads a group. At the end, the majority depends on the one that was killed. */
  @Test
  void nothingIsLostNorStaleWhenALeaderIsKilled() throws Exception {
    try (Cluster cluster = Cluster.startWithThreeCopies(directory, WORKERS);
        KeyClient keys = new KeyClient(KeyRoutes.CLUSTER)) {
      RandomRequests requests = new RandomRequests(keys, Tolerance.whileNodesDie(), history);
      try (Clients clients = new Clients()) {
        requests.start(clients, CLIENTS, cluster::urls, seed);
        requests.awaitMore(clients, 500);
        cluster.worker(0).kill();
        requests.awaitMore(clients, 500);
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
}
