package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker that was put back from a snapshot learns that from the others, before it votes. */
class MachineFromASnapshotIT {
  private static final Duration MORE_THAN_A_MARK = Duration.ofSeconds(70);

  @TempDir private Path directory;

  private static List<Host> machine(Scenario test, int worker) {
    return test.cluster().machineOf(test.worker(worker));
  }

  private static void cutPower(Scenario test, int worker) {
    machine(test, worker).forEach(node -> test.cluster().crash(node, true));
  }

  /** The first machine always has the last writes, and is the last to return. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aMachineThatLacksTheLastWritesRecognisesIt(int setBack) throws IOException {
    int behind = 3 - setBack;
    Scenario.playOnMachinesWithOneGroup(
        directory,
        test -> {
          test.fill("before");
          Runnable putBack = test.cluster().snapshot(setBack);
          test.fill("on all machines");
          test.pause(MORE_THAN_A_MARK);
          cutPower(test, behind);
          test.awaitDown(behind);
          test.awaitReady();
          test.fill("on two machines");
          cutPower(test, 0);
          cutPower(test, setBack);
          test.pause(Duration.ofSeconds(11));

          putBack.run();
          CompletableFuture<String> refusal = test.cluster().expectRefusal(test.worker(setBack));
          machine(test, setBack).forEach(Host::start);
          machine(test, behind).forEach(Host::start);
          test.await(
              "the refusal",
              () -> {
                assertThat(test.ask(behind, "GET", "/kv/key9").status()).isNotIn(200, 404);
                return refusal.isDone();
              });
          assertThat(refusal.join()).contains("empty directory");
          test.kill(setBack);

          machine(test, 0).forEach(Host::start);
          test.awaitReady();
          test.assertStoredOn(behind);
          test.await(
              "the remedy",
              () -> test.ask("GET", "/problems").text().contains("on an empty directory"));
        });
  }

  @Test
  void machinesThatOnlyLostTheirPowerAreAccepted() throws IOException {
    Scenario.playOnMachinesWithOneGroup(
        directory,
        test -> {
          for (int seconds = 59; seconds < 63; seconds++) {
            test.fill("after " + seconds);
            test.pause(Duration.ofSeconds(seconds));
            test.put("last", "x");
            IntStream.range(0, 3).forEach(worker -> cutPower(test, worker));
            test.cluster().nodes().forEach(Host::start);
            test.awaitRest();
            test.assertStoredOn(0);
          }
        });
  }
}
