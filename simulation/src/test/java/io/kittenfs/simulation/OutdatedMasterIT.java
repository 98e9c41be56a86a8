package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.simulation.checks.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single master changes no settings on top of a state that is older than that of its workers. */
class OutdatedMasterIT {
  private static final String OPEN = "/kv:public?prefix=box/new/";

  @TempDir private Path directory;

  @Test
  void afterARestoreAChangeWaitsForTheWorkers() throws IOException {
    Scenario.play(
        directory,
        1,
        2,
        test -> {
          Host master = test.cluster().master();
          assertThat(test.ask("PUT", "/kv:public?prefix=box/closed/").status()).isEqualTo(204);
          SimulatedDisk backup = test.cluster().emptyDisk();
          master.disk().copyTo(backup);
          test.kill(0);
          assertThat(test.ask("DELETE", "/kv:public?prefix=box/closed/").status()).isEqualTo(204);

          test.cluster().crash(master, false);
          master.replaceDisk(backup);
          test.cluster().isolate(test.worker(1), Duration.ofMillis(700));
          master.start();
          test.start(0);
          test.await("the master to listen", master::isServing);
          assertThat(test.ask("PUT", OPEN).status()).isEqualTo(204);

          test.awaitRest();
          assertThat(test.ask("GET", "/kv:public").text()).contains("new").doesNotContain("closed");
        });
  }

  @Test
  void afterALostDiskMostWorkersMustReportOrBeRemoved() throws IOException {
    Scenario.play(
        directory,
        1,
        2,
        test -> {
          Host master = test.cluster().master();
          test.kill(1);
          test.cluster().crash(master, false);
          master.replaceDisk(test.cluster().emptyDisk());
          master.start();
          test.awaitDown(1);

          Reply refusal = test.ask("PUT", OPEN);
          assertThat(refusal.status()).isEqualTo(503);
          assertThat(refusal.text()).contains("disks [1]", "kittenfs cluster rm");

          test.order("DELETE", "/workers/1?discard=true");
          assertThat(test.ask("PUT", OPEN).status()).isEqualTo(204);
        });
  }
}
