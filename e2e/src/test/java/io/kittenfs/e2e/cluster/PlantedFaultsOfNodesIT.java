package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.e2e.dev.DevCluster;
import io.kittenfs.e2e.dev.WorkerSetup;
import io.kittenfs.simulation.clients.Clients;
import io.kittenfs.simulation.clients.RandomRequests;
import io.kittenfs.simulation.clients.Tolerance;
import io.kittenfs.simulation.history.History;
import io.kittenfs.simulation.history.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checker detects a deliberate fault in the requests of the clients. */
class PlantedFaultsOfNodesIT {
  private static final int CLIENTS = 8;
  private static final int REQUESTS = 2_000;

  @TempDir private Path directory;

  @Test
  void aPlainPutThatIsSentAgainAfterATimeOutIsFound() throws Exception {
    History history = new History();
    try (DevCluster cluster = DevCluster.start(directory, 0);
        KeyClient patient = new KeyClient(KeyRoutes.OWN);
        KeyClient impatient = new KeyClient(KeyRoutes.OWN, Duration.ofMillis(3))) {
      List<String> worker = List.of(cluster.addWorker(WorkerSetup::synced).url());
      ImpatientSender sender = new ImpatientSender(impatient, patient);
      RandomRequests requests = new RandomRequests(sender, Tolerance.whileNodesDie(), history);
      try (Clients clients = new Clients()) {
        for (int i = 0; i < CLIENTS; i++) {
          int client = i;
          Random random = new Random(client);
          clients.repeat("client " + client, () -> requests.turn(client, worker, random));
        }
        clients.until(
            "enough requests",
            Duration.ofMinutes(5),
            () -> requests.answered() >= REQUESTS && sender.repeated() >= REQUESTS / 50);
        clients.stop();
      }
    }
    assertThat(Verdict.of(history).violations()).isNotEmpty();
  }
}
