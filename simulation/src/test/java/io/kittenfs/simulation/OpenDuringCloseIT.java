package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.simulation.checks.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker that is told to open while it closes is open afterwards, also without a master. */
class OpenDuringCloseIT {
  @TempDir private Path directory;

  @Test
  void whileItHandsItsGroupsOver() throws IOException {
    Scenario.play(directory, 3, 3, OpenDuringCloseIT::closeAndOpen);
  }

  private static void closeAndOpen(Scenario test) {
    SimulatedCluster cluster = test.cluster();
    int leader = test.ask("GET", "/explain/key").json().get("owner").get("index").asInt();
    Host worker = test.worker(leader);
    // The hand-over waits for members that do not answer.
    cluster.nodes().stream()
        .filter(host -> !host.equals(worker))
        .forEach(host -> cluster.crash(host, true));
    CompletableFuture<Reply> closing =
        CompletableFuture.supplyAsync(
            () -> cluster.client().ask(worker, "POST", "/close"),
            cluster.test().threads("operator"));
    // Longer than the network delays a request.
    test.pause(Duration.ofMillis(500));
    assertThat(closing).isNotDone();

    assertThat(cluster.client().ask(worker, "POST", "/worker/" + leader).status()).isEqualTo(200);

    assertThat(cluster.test().join(closing).status()).isEqualTo(200);
    assertThat(cluster.client().ask(worker, "GET", "/local/slots").status()).isEqualTo(200);
  }
}
