package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Effort;
import io.kittenfs.simulation.checks.S3Requests;
import io.kittenfs.simulation.checks.VersionUsers;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A bucket has the versions that a model predicts, while its setting changes, slots move and
 * leaders fail.
 */
class VersionsUnderFaultsIT {
  private static final int WRITERS = 6;
  private static final Duration LENGTH = Duration.ofSeconds(45);

  @TempDir private Path directory;

  private static void during(SimulatedCluster cluster, Runnable faults) {
    VersionUsers users = new VersionUsers(new SimulatedAccess(cluster), WRITERS);
    AtomicBoolean goesOn = new AtomicBoolean(true);
    List<CompletableFuture<Void>> running = users.start(goesOn::get);
    faults.run();
    goesOn.set(false);
    running.forEach(cluster.test()::join);
    cluster.awaitRest();
    users.check(SimulatedRequest.SERVER_IDLE_TIMEOUT);
  }

  @Test
  void underRandomFaults() throws IOException {
    Closeable logs = Journal.captureLogs();
    try (logs) {
      for (long seed : Effort.seeds(3).toArray()) {
        int copies = seed % 3 == 0 ? 1 : 3;
        new Simulation(seed)
            .run(directory, copies, seed % 2 == 0, cluster -> play(cluster, copies));
      }
    }
  }

  private static void play(SimulatedCluster cluster, int copies) {
    IntStream.range(0, 3).forEach(worker -> cluster.addWorker());
    cluster.awaitRest();
    Faults faults = new Faults(cluster, new Administrator(cluster), copies, kind -> {}, host -> {});
    during(
        cluster,
        () -> {
          Simulator simulator = cluster.simulator();
          cluster.client().pause(simulator.between(5000, 10_000));
          // So that slots move in each run.
          cluster.addWorker();
          for (long end = simulator.now() + LENGTH.toNanos(); simulator.now() < end; ) {
            cluster.client().pause(simulator.between(0, 8000));
            faults.next();
          }
          faults.awaitEnd();
        });
  }

  @Test
  void throughANodeThatHasNotHeardOfTheVersions() throws IOException {
    Scenario.playWithOneGroup(
        directory,
        test ->
            during(
                test.cluster(),
                () -> {
                  Duration length = Duration.ofMinutes(2);
                  test.cluster()
                      .network()
                      .partition(test.worker(2), test.cluster().master(), length);
                  test.pause(length);
                }));
  }

  @Test
  void aNodeWithoutTheSettingTagsAndRestoresTheOldVersionNull() throws IOException {
    Scenario.playWithOneGroup(
        directory,
        test -> {
          Host master = test.cluster().master();
          String token = "{\"name\": \"owner\", \"rights\": [\"admin\"]}";
          S3Requests s3 =
              new S3Requests(
                  new SimulatedAccess(test.cluster()),
                  test.client().post(master, "/tokens", token).json());
          String informed = master.url().toString();
          String outdated = test.worker(2).url().toString();
          test.put("box/key", "old");
          test.cluster().network().partition(test.worker(2), master, Duration.ofHours(1));
          test.awaitDown(2);
          String enabled =
              "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>";
          assertThat(s3.send(informed, "PUT", "/box?versioning=", enabled, Map.of()).isDone())
              .isTrue();
          assertThat(s3.send(informed, "DELETE", "/box/key", "", Map.of()).isDone()).isTrue();

          String tags =
              "<Tagging><TagSet><Tag><Key>k</Key><Value>v</Value></Tag></TagSet></Tagging>";
          assertThat(
                  s3.send(outdated, "PUT", "/box/key?tagging=&versionId=null", tags, Map.of())
                      .isDone())
              .isTrue();
          Map<String, String> source = Map.of("x-amz-copy-source", "/box/key?versionId=null");
          assertThat(s3.send(outdated, "PUT", "/box/key", "", source).isDone()).isTrue();

          assertThat(test.ask("GET", "/kv/box/key").text()).isEqualTo("old");
          assertThat(s3.send(informed, "GET", "/box/key?tagging=", "", Map.of()).element("Value"))
              .isEqualTo("v");
        });
  }

  @Test
  void whileAnOwnerIsCutOffFromItsMaster() throws IOException {
    Scenario.play(
        directory,
        1,
        2,
        test ->
            during(
                test.cluster(),
                () -> {
                  for (int round = 0; round < 4; round++) {
                    test.pause(Duration.ofSeconds(10));
                    test.cluster()
                        .network()
                        .cut(test.worker(1), test.cluster().master(), Duration.ofSeconds(25));
                    test.pause(Duration.ofSeconds(25));
                  }
                }));
  }
}
