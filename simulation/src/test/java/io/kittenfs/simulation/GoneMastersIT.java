package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.simulation.checks.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nobody waits for a master whose machine is gone. */
class GoneMastersIT {
  @TempDir private Path directory;

  @Test
  void aChangeOfRulesEndsWithTheTakeover() throws IOException {
    Scenario.playOnMachines(
        directory,
        3,
        test -> {
          SimulatedCluster cluster = test.cluster();
          Host acting = cluster.acting().orElseThrow();
          Host standby =
              cluster.masters().stream().filter(it -> !it.equals(acting)).findFirst().orElseThrow();
          String target = "/kv:public?prefix=p/";
          assertThat(test.client().ask(standby, "PUT", target).status()).isBetween(200, 204);
          cluster.machineOf(acting).forEach(host -> host.process().freeze(Duration.ofMinutes(1)));
          long begin = cluster.simulator().now();

          Reply reply = test.client().ask(standby, "PUT", target + "q/");

          assertThat(reply.status()).as("%s", reply).isIn(503, 504);
          assertThat(Duration.ofNanos(cluster.simulator().now() - begin))
              .isLessThan(Duration.ofSeconds(8));
        });
  }

  @Test
  void aRemovedMachineTakesItsMasterAlong() throws IOException {
    Scenario.playOnMachines(
        directory,
        3,
        test -> {
          SimulatedCluster cluster = test.cluster();
          test.addWorker();
          test.awaitRest();
          cluster.machineOf(test.worker(2)).forEach(host -> cluster.crash(host, false));
          test.awaitDown(2);
          test.order("POST", "/workers/2/drain");
          test.awaitMembers(0, 1, 3);

          test.order("DELETE", "/workers/2?discard=true");

          test.pause(Duration.ofSeconds(5));
          assertThat(test.problems()).doesNotContain("standby-down");
          assertThat(test.ask("GET", "/").json().path("masters")).hasSize(2);
        });
  }
}
