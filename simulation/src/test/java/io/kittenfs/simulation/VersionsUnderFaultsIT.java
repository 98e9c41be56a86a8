package io.kittenfs.simulation;

import io.kittenfs.fixture.Effort;
import io.kittenfs.simulation.checks.VersionUsers;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
