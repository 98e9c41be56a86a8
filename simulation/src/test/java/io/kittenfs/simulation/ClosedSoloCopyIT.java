package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.simulation.clients.KeysOfSlots;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker whose store is closed forwards requests for slots that it knows to have moved. */
class ClosedSoloCopyIT {

  @TempDir private Path directory;

  private static List<Integer> owned(Scenario test, int worker) {
    return test.ask(worker, "GET", "/local/slots")
        .json()
        .valueStream()
        .filter(slot -> slot.path("role").asText().equals("OWNED"))
        .map(slot -> slot.get("slot").asInt())
        .toList();
  }

  @Test
  void beforeTheMasterHasReportedTheMove() throws IOException {
    Scenario.play(
        directory,
        1,
        1,
        test -> {
          Host destination = test.cluster().addWorker();
          // The master ends in the middle of the first move, which takes milliseconds.
          test.await(
              "the first move",
              Duration.ofMillis(1),
              () ->
                  test.cluster().network().openPaths(destination.process()).stream()
                      .anyMatch(path -> path.contains("/slots")));
          test.cluster().crash(test.cluster().master(), false);
          test.await("a moved slot", () -> !owned(test, 1).isEmpty());
          String key = KeysOfSlots.another(owned(test, 1).get(0));
          assertThat(test.client().put(test.worker(0), key, "moved").status()).isEqualTo(201);

          assertThat(test.ask(0, "POST", "/close").status()).isEqualTo(200);

          assertThat(test.ask(0, "GET", "/kv/" + key).text()).isEqualTo("moved");
        });
  }
}
