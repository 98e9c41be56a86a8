package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.simulation.checks.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A directory that was set back counts as no copy, but a group can be recovered with it. */
class LastCopyFromABackupIT {
  @TempDir private Path directory;

  /** Leaves worker 2 stopped, after the master has refused its old directory. */
  private static void setBack(Scenario test) {
    SimulatedCluster cluster = test.cluster();
    test.stop(2);
    SimulatedDisk backup = cluster.emptyDisk();
    test.worker(2).disk().copyTo(backup);
    test.start(2);
    test.awaitRest();
    test.kill(2);
    CompletableFuture<String> refusal = cluster.expectRefusal(test.worker(2));
    test.worker(2).replaceDisk(backup);
    test.worker(2).start();
    assertThat(cluster.test().join(refusal)).containsSubsequence("empty directory", "/clear");
    test.kill(2);
  }

  /** While the master takes the others for alive, the worker begins to join with an empty copy. */
  @ParameterizedTest
  @ValueSource(ints = {0, 12})
  void theOthersAreLostSecondsBeforeItStarts(int seconds) throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.fill("old");
          test.awaitRest();
          setBack(test);
          assertThat(test.ask("DELETE", "/clear").status()).isEqualTo(200);
          test.awaitReady();
          test.kill(0);
          test.kill(1);
          test.pause(Duration.ofSeconds(seconds));
          test.start(2);
          test.awaitDown(0);
          test.awaitDown(1);

          for (int group = 0; group < 3; group++) {
            test.order(
                "POST",
                "/groups/" + (Scenario.FIRST_GROUP + group) + "/recover?accept_loss=true&worker=2");
          }

          test.assertStoredOn(2);
          test.fill("new");
          test.kill(2);
          test.start(2);
          test.assertStoredOn(2);
        });
  }

  @Test
  void aDeadWorkerIsMissedAtOnceAfterAClear() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.kill(2);
          test.awaitDown(2);

          assertThat(test.ask("DELETE", "/clear").status()).isEqualTo(200);

          for (int second = 0; second < 12; second++) {
            assertThat(test.problems()).isNotEmpty();
            Reply ready = test.ask("GET", "/ready");
            assertThat(ready.status() != 200 || ready.json().has("short")).as("%s", ready).isTrue();
            test.pause(Duration.ofSeconds(1));
          }
        });
  }
}
