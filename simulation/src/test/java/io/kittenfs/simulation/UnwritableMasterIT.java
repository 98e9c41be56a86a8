package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Lists;
import io.kittenfs.simulation.SimulatedDisk.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A master that cannot save what heartbeats report blames its own disk, and not the workers. */
class UnwritableMasterIT {
  @TempDir private Path directory;

  /** What makes workers report something new. */
  enum Change {
    MOVED_SLOTS,
    RESTART
  }

  static Stream<Arguments> cases() {
    List<Fault> faults = Stream.of(Fault.values()).filter(Fault::failsWrites).toList();
    return Lists.<Object>cartesianProduct(faults, List.of(Change.values()), List.of(1, 3)).stream()
        .map(values -> Arguments.of(values.toArray()));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void noRemedyGivesUpAWorkerThatRuns(Fault fault, Change change, int copies) throws IOException {
    Scenario.play(
        directory,
        copies,
        3,
        test -> {
          test.fill("before");
          Host master = test.cluster().master();
          if (change == Change.MOVED_SLOTS) {
            test.addWorker();
            test.await(
                "a first move",
                Duration.ofMillis(5),
                () -> test.slotsOn(3) > 0 || !test.roles(3).isEmpty());
          }
          test.cluster().breakDisk(master, fault, Duration.ofHours(1));
          if (change == Change.RESTART) {
            test.stop(1);
            test.start(1);
          }
          test.await("refused heartbeats", () -> test.problems().contains("worker-down"));
          test.pause(Duration.ofSeconds(20));

          JsonNode problems = test.ask("GET", "/problems").json();
          assertThat(problems.at("/0/type").asText()).isEqualTo("master-disk");
          assertThat(problems.findValuesAsText("remedy"))
              .allSatisfy(remedy -> assertThat(remedy).contains("disk").doesNotContain("lost"));
          assertThat(problems.toString()).doesNotContain("cannot be reached", "is down since");
          test.assertValuesOn(0);

          master.disk().repair();
          test.await("health", () -> test.problems().isEmpty());
          test.assertStoredOn(1);
        });
  }
}
