package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where no master can take over by itself, the others say so, and their remedies work. */
class NoActingMasterIT {
  @TempDir private Path directory;

  private static void assertNoneActs(Scenario test, Host survivor, String remedy) {
    test.await(
        "the remedy",
        () -> test.client().ask(survivor, "GET", "/problems").text().contains(remedy));
    assertThat(test.client().ask(survivor, "GET", "/problems").json().findValuesAsText("type"))
        .contains("no-master");
    assertThat(test.client().ask(survivor, "GET", "/metrics").text())
        .contains("kittenfs_master_acts 0");
    assertThat(new Administrator(test.cluster()).createToken(survivor).status()).isEqualTo(503);
  }

  @Test
  void withOneCopyAnOperatorChoosesTheTimeAndTheFormerMasterFollows() throws IOException {
    Scenario.playOnMachines(
        directory,
        1,
        test -> {
          SimulatedCluster cluster = test.cluster();
          Administrator administrator = new Administrator(cluster);
          Host survivor = cluster.masters().get(2);
          assertThat(test.ask("POST", "/takeover?accept_loss=true").status()).isEqualTo(409);
          cluster.crash(cluster.master(), true);
          assertNoneActs(test, survivor, "kittenfs cluster takeover --accept-loss");
          assertThat(test.client().ask(survivor, "POST", "/takeover").status()).isEqualTo(400);
          assertThat(test.client().ask(survivor, "POST", "/takeover?accept_loss=true").status())
              .isEqualTo(200);
          assertThat(administrator.createToken(survivor).status()).isEqualTo(201);
          cluster.master().start();
          test.awaitRest();
          administrator.check(cluster.master());
        });
  }

  @Test
  void theLastMachineRecoversAllGroups() throws IOException {
    Scenario.playOnMachines(
        directory,
        3,
        test -> {
          SimulatedCluster cluster = test.cluster();
          test.fill("value");
          test.awaitRest();
          Host survivor = cluster.masters().get(2);
          List<Host> lost =
              cluster.nodes().stream()
                  .filter(node -> !cluster.machineOf(survivor).contains(node))
                  .toList();
          lost.forEach(node -> cluster.crash(node, true));
          assertNoneActs(test, survivor, "kittenfs cluster recover 65536 2");
          assertThat(test.client().ask(cluster.workers().get(2), "GET", "/ready").text())
              .contains("No server is in charge");
          for (Host node : lost) {
            node.replaceDisk(cluster.emptyDisk());
            node.start();
          }
          test.pause(Duration.ofSeconds(15));
          IntUnaryOperator recover =
              group ->
                  test.client()
                      .ask(
                          survivor,
                          "POST",
                          "/groups/" + group + "/recover?worker=2&accept_loss=true")
                      .status();
          assertThat(IntStream.of(65_537, 65_536).map(recover)).containsExactly(409, 200);
          // A request that is forwarded while the masters change roles may be broken off.
          test.pause(Duration.ofSeconds(2));
          assertThat(IntStream.of(65_537, 65_538).map(recover)).containsExactly(200, 200);
          test.awaitMembers(2, 3, 4);
          test.awaitRest();
          test.assertStoredOn(0);
        });
  }

  @Test
  void aClearedClusterTakesOverAgain() throws IOException {
    Scenario.playOnMachines(
        directory,
        3,
        test -> {
          test.fill("value");
          assertThat(
                  test.client().ask(test.cluster().masters().get(1), "DELETE", "/clear").status())
              .isEqualTo(200);
          test.awaitRest();
          new LostMachine(
                  test.cluster(), new Administrator(test.cluster()), test.cluster().master())
              .stayOffAfterPowerCut();
          test.awaitRest();
          test.assertStoredOn(1);
        });
  }

  @Test
  void copiesThatWaitForASingleMasterAreNamed() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.cluster().crash(test.cluster().master(), false);
          test.kill(0);
          test.kill(2);
          test.start(2);
          test.pause(Duration.ofSeconds(10));
          assertThat(test.journal().count("KITTEN_START_WITHOUT_MASTER")).isPositive();
          for (int worker : List.of(1, 2)) {
            assertThat(test.ask(worker, "GET", "/ready").toString())
                .startsWith("503")
                .contains("KITTEN_START_WITHOUT_MASTER");
            for (String key : List.of("a", "b", "c", "d")) {
              assertThat(test.ask(worker, "GET", "/kv/" + key).text())
                  .contains("KITTEN_START_WITHOUT_MASTER");
            }
          }
        });
  }

  @Test
  void aMasterThatFoundedASecondClusterSaysSo() throws IOException {
    Scenario.play(
        directory,
        1,
        1,
        test -> {
          SimulatedCluster cluster = test.cluster();
          test.kill(0);
          cluster.crash(cluster.master(), false);
          cluster.master().replaceDisk(cluster.emptyDisk());
          cluster.master().start();
          cluster.addWorker();
          test.awaitRest();
          test.start(0);
          test.await("the problem", () -> test.problems().contains("other-cluster"));
        });
  }
}
