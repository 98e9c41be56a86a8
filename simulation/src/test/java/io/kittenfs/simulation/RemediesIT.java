package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.wire.cluster.DiskFault;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests of the command that a remedy names end the problem. */
class RemediesIT {
  private static final Pattern COMMAND =
      Pattern.compile("`kittenfs cluster ([a-z]+) ([0-9]+) ?([^`]*)`");

  @TempDir private Path directory;

  /** The commands in the remedy of the first problem of a type. */
  private static List<MatchResult> commands(Scenario test, String type) {
    return test.ask("GET", "/problems").json().findParents("type").stream()
        .filter(problem -> problem.path("type").asText().equals(type))
        .limit(1)
        .flatMap(problem -> COMMAND.matcher(problem.path("remedy").asText()).results())
        .toList();
  }

  private static void follow(Scenario test, String type) {
    test.await(type, () -> !commands(test, type).isEmpty());
    MatchResult command = commands(test, type).get(0);
    String worker = "/workers/" + command.group(2);
    if (command.group(1).equals("drain")
        || test.ask("GET", "/groups").text().contains("replicated")) {
      test.order("POST", worker + "/drain");
    }
    if (command.group(3).equals("--discard")) {
      test.order("DELETE", worker + "?discard=true");
    }
  }

  private static void awaitNoProblem(Scenario test) {
    test.await("the end of all problems", () -> test.problems().isEmpty());
    test.fill("afterwards");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aLostWorker(int copies) throws IOException {
    Scenario.play(
        directory,
        copies,
        copies,
        test -> {
          test.fill("first");
          test.kill(0);
          test.awaitDown(0);
          test.addWorker();
          follow(test, "worker-down");
          awaitNoProblem(test);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aFullDisk(int copies) throws IOException {
    Scenario.play(
        directory,
        copies,
        copies,
        test -> {
          test.put("kept", Scenario.LARGE);
          test.worker(0).disk().fill();
          test.addWorker();
          follow(test, "disk-nearly-full");
          awaitNoProblem(test);
          test.assertStoredOn(1);
        });
  }

  /** The console follows the steps that the master names. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aMissingDiskIsOneProblemAndCanBeRemoved(int copies) throws IOException {
    Scenario.play(
        directory,
        copies,
        3,
        test -> {
          test.fill("first");
          test.kill(1);
          test.cluster()
              .reportFurtherDisk(new DiskFault(1, "/mnt/two", DiskFault.Cause.MISSING, "", true));
          test.awaitDown(1);
          test.pause(Duration.ofSeconds(20));
          assertThat(test.problems()).hasSize(3);
          assertThat(
                  test.ask("GET", "/problems")
                      .json()
                      .valueStream()
                      .filter(it -> !it.has("secondary")))
              .map(it -> it.path("type").asText())
              .containsExactly("disk-missing");

          Supplier<JsonNode> removal = () -> test.ask("GET", "/workers/1").json().path("removal");
          if (copies == 3) {
            assertThat(removal.get().path("obstacle").asText()).endsWith("Add another disk first.");
            test.addWorker();
            test.await("no obstacle", () -> !removal.get().has("obstacle"));
            assertThat(removal.get().path("next").asText()).isEqualTo("drain");
            test.order("POST", "/workers/1/drain");
          }
          test.await("the last step", () -> removal.get().path("next").asText().equals("discard"));
          assertThat(removal.get().at("/lost/slots").asInt() > 0).isEqualTo(copies == 1);
          test.order("DELETE", "/workers/1?discard=true");
          awaitNoProblem(test);
        });
  }

  @Test
  void aLostMajority() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.kill(0);
          test.kill(1);
          test.awaitDown(0);
          test.awaitDown(1);
          while (!commands(test, "not-ready").isEmpty()) {
            MatchResult command = commands(test, "not-ready").get(0);
            test.order(
                "POST",
                "/groups/"
                    + command.group(2)
                    + "/recover?worker="
                    + command.group(3)
                    + "&accept_loss=true");
          }
          test.addWorker();
          test.addWorker();
          follow(test, "worker-down");
          follow(test, "worker-down");
          awaitNoProblem(test);
        });
  }

  @Test
  void aClosedStore() throws IOException {
    Scenario.play(
        directory,
        1,
        1,
        test -> {
          SimulatedClient client = test.cluster().client();
          assertThat(client.ask(test.worker(0), "POST", "/close").status()).isEqualTo(200);
          test.await(
              "the remedy",
              () -> test.ask("GET", "/problems").text().contains("restart the server"));
          test.kill(0);
          test.start(0);
          awaitNoProblem(test);
        });
  }
}
