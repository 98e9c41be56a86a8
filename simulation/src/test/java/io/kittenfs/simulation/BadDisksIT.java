package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.fixture.ClusterWords;
import io.kittenfs.text.WireName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each fault of a disk is named with its directory, harms no other disk, and ends without an
 * operator.
 */
class BadDisksIT {
  @TempDir private Path directory;

  static Stream<Arguments> faultsAndCopies() {
    return Stream.of(SimulatedDisk.Fault.values())
        .flatMap(fault -> Stream.of(Arguments.of(fault, 1), Arguments.of(fault, 3)));
  }

  @ParameterizedTest
  @MethodSource("faultsAndCopies")
  void whileItLastsAndAfterwards(SimulatedDisk.Fault fault, int copies) throws IOException {
    String problem =
        switch (fault) {
          case UNMOUNTED -> "disk-missing";
          case READ_ERROR -> "disk-failed";
          default -> "disk-" + WireName.of(fault).replace('_', '-');
        };
    Scenario.play(
        directory,
        copies,
        3,
        test -> {
          test.fill("before");
          String own = test.keyOf(1);
          String other = test.keyOf(0);
          String deleted = deleteKeyOf(test, 1);
          test.cluster().breakDisk(test.worker(1), fault, Duration.ofHours(1));
          var _ = test.client().put(test.cluster().master(), own, "unknown");
          test.await(problem, () -> test.problems().contains(problem));

          assertThat(test.ask("GET", "/problems").text())
              .contains(test.worker(1).disk().data().toString());
          test.pause(Duration.ofSeconds(20));
          assertThat(test.ask("GET", "/ready").status()).isEqualTo(copies == 1 ? 503 : 200);
          assertNoWordsForClusters(test);
          test.put(copies == 1 ? other : own, Scenario.LARGE);

          test.worker(1).disk().repair();
          test.cluster().stallLogs(test.worker(1), Duration.ZERO);
          test.await("health", () -> test.problems().isEmpty());
          test.put(own, "after");
          test.assertStoredOn(1);

          assertThat(test.events(problem)).isNotEmpty();
          assertNoWordsForClusters(test);
          // The value is too small to make room, even on the full disk.
          test.pause(Duration.ofSeconds(20));
          assertThat(test.ask("POST", "/kv:undo?key=" + deleted).status()).isEqualTo(200);
          assertThat(test.events("undo-given-up")).isEmpty();
        });
  }

  /** Finding a disk frozen takes up to six seconds, and the next round begins within one more. */
  @ParameterizedTest
  @ValueSource(ints = {0, 250, 500, 750})
  void aFrozenLeaderHandsOverInTheNextRound(int delayMillis) throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.awaitRest();
          test.pause(Duration.ofMillis(delayMillis));
          assertThat(test.roles(1)).contains("leader");

          // Only its checks hang. No write waits in a log, as when all uploads are large.
          test.worker(1).disk().cause(SimulatedDisk.Fault.FROZEN);
          test.pause(Duration.ofMillis(7_200));

          assertThat(test.roles(1)).containsExactly("follower");
          test.worker(1).disk().repair();
          test.await("health", () -> test.problems().isEmpty());
        });
  }

  private static void assertNoWordsForClusters(Scenario test) {
    for (String route : List.of("/problems", "/events")) {
      for (String field : List.of("text", "remedy")) {
        assertThat(test.ask("GET", route).json().findValuesAsText(field))
            .allSatisfy(text -> assertThat(ClusterWords.in(text)).as(text).isEmpty());
      }
    }
  }

  /** Stores and deletes a small value in a group that a worker leads, and returns its key. */
  private static String deleteKeyOf(Scenario test, int worker) {
    String key = test.keyOf(worker, "deleted");
    assertThat(test.client().put(test.cluster().master(), key, "kept").status()).isEqualTo(201);
    assertThat(test.ask("DELETE", "/kv/" + key).status()).isEqualTo(204);
    return key;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void anEventCountsWhatUndoHasGivenUp(int copies) throws IOException {
    Scenario.play(
        directory,
        copies,
        3,
        test -> {
          String key = deleteKeyOf(test, 1);
          test.worker(1).disk().leave(SimulatedDisk.MIN_FREE);
          test.await("the event", () -> !test.events("undo-given-up").isEmpty());
          test.worker(1).disk().enlarge();
          test.await("health", () -> test.problems().isEmpty());

          assertThat(test.ask("POST", "/kv:undo?key=" + key).status()).isEqualTo(404);
          assertThat(test.events("undo-given-up"))
              .singleElement()
              .asString()
              .contains("erased 1 deleted or replaced objects (4 bytes)");
        });
  }

  @Test
  void theMasterReportsWhenAllDataWasLastChecked() throws IOException {
    Scenario.play(
        directory,
        1,
        1,
        test -> {
          String metric = "kittenfs_workers_verified_timestamp_seconds{";
          test.fill("value");
          assertThat(test.ask("GET", "/metrics").text()).doesNotContain(metric);
          test.pause(Duration.ofMinutes(2));
          test.kill(0);
          test.pause(Duration.ofHours(1));
          test.start(0);
          test.await(
              "the check", () -> test.ask("GET", "/workers/0").json().hasNonNull("verified_at"));
          assertThat(test.ask("GET", "/metrics").text()).contains(metric);
        });
  }

  @Test
  void aMasterThatHasLostItsRegistryFoundsNoCluster() throws IOException {
    Scenario.play(
        directory,
        1,
        1,
        test -> {
          test.fill("old");
          Host master = test.cluster().master();
          test.stop(0);
          test.cluster().stop(master);
          MoreFiles.deleteRecursively(
              master.disk().data().resolve("registry"), RecursiveDeleteOption.ALLOW_INSECURE);
          master.start();
          test.cluster().addWorker();
          test.pause(Duration.ofMinutes(1));

          assertThat(test.problems()).contains("registry-lost", "not-ready");
          test.start(0);
          test.awaitRest();
          test.assertStoredOn(0);
        });
  }
}
