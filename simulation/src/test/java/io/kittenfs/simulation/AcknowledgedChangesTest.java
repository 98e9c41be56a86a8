package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.simulation.checks.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What was acknowledged holds, also if the worst fault follows at once. */
class AcknowledgedChangesTest {
  @TempDir private Path directory;

  @Test
  void valuesSurviveAPowerCut() throws IOException {
    Scenario.play(
        directory,
        1,
        1,
        test -> {
          test.fill("value");
          test.cluster().crash(test.worker(0), true);
          test.start(0);
          test.awaitRest();

          test.assertStoredOn(0);
        });
  }

  @Test
  void aDecisionSurvivesTheLossOfItsMaster() throws IOException {
    Scenario.playOnMachines(
        directory,
        3,
        test -> {
          SimulatedCluster cluster = test.cluster();
          Administrator administrator = new Administrator(cluster);
          Host lost = cluster.acting().orElseThrow();
          Host other =
              cluster.masters().stream()
                  .filter(master -> !master.equals(lost))
                  .findAny()
                  .orElseThrow();

          assertThat(administrator.reserve(lost).status()).isEqualTo(200);
          cluster.crash(lost, true);
          test.await("a takeover", () -> administrator.createToken(other).status() == 201);

          administrator.check(other);
          lost.start();
        });
  }

  @Test
  void aMasterThatWasCutOffUndoesNothingWithTheChangesThatItCounted() throws IOException {
    Scenario.playOnMachines(
        directory,
        3,
        test ->
            new LostMachine(
                    test.cluster(),
                    new Administrator(test.cluster()),
                    test.cluster().acting().orElseThrow())
                .restartWhileCutOff());
  }

  @Test
  void aMachineThatIsCutOffDoesNotAnswerWithTheValueBefore() throws IOException {
    Scenario.playOnMachines(
        directory,
        3,
        test -> {
          SimulatedCluster cluster = test.cluster();
          test.put("key", "before");
          test.awaitRest();
          List<Host> masters = cluster.masters();
          cluster.isolateMachine(masters.get(0), Duration.ofMinutes(1));
          test.await(
              "a write", () -> test.client().put(masters.get(1), "key", "after").status() == 200);

          Reply read = test.client().ask(masters.get(0), "GET", "/kv/key");

          assertThat(read.status()).as("%s", read).isNotEqualTo(200);
          cluster.network().heal();
        });
  }
}
