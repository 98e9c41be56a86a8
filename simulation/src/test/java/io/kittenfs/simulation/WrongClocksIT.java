package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nothing is deleted by a clock that the others contradict. */
class WrongClocksIT {
  @TempDir private Path directory;

  @Test
  void theRulesOfAMasterThatIsAheadWait() throws IOException {
    Scenario.playOnMachines(
        directory,
        3,
        test -> {
          new WrongClocks(test.cluster()).play(Duration.ofDays(8), false);

          assertThat(test.ask("GET", "/events").text())
              .contains("lifecycle-waits", "clocks/old deleted 1 key");
        });
  }

  @ParameterizedTest
  @CsvSource({"8, false", "8, true", "235, true", "-8, false"})
  void aWorkerWithTheOnlyCopyKeepsIt(int days, boolean startsWithIt) throws IOException {
    Scenario.play(
        directory,
        1,
        3,
        test -> new WrongClocks(test.cluster()).play(Duration.ofDays(days), startsWithIt));
  }

  @Test
  void aWorkerThatRestartsWithoutAMasterUsesItsOwnClock() throws IOException {
    Scenario.play(
        directory,
        1,
        1,
        test -> {
          SimulatedCluster cluster = test.cluster();
          SimulatedClient client = cluster.client();
          Host worker = cluster.workers().get(0);
          cluster.crash(cluster.master(), false);
          cluster.crash(worker, false);
          worker.start();
          client.pause(Duration.ofSeconds(1));

          assertThat(client.put(worker, "key?ttl=1d", "x").status()).isEqualTo(201);
          assertThat(client.ask(worker, "GET", "/kv/key").text()).isEqualTo("x");
          cluster.master().start();
          cluster.awaitRest();
        });
  }
}
