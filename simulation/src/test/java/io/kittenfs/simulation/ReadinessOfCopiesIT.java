package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.simulation.checks.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * With three copies, a cluster is ready while each group has a majority, and says what is missing.
 */
class ReadinessOfCopiesIT {

  @TempDir private Path directory;

  private static String sentence(Scenario test, String type) {
    return test.ask("GET", "/problems").json().findParents("type").stream()
        .filter(problem -> problem.path("type").asText().equals(type))
        .map(problem -> problem.path("text").asText() + " " + problem.path("remedy").asText())
        .collect(Collectors.joining());
  }

  @Test
  void oneMayBeMissing() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.stop(2);
          test.awaitDown(2);

          Reply ready = test.ask("GET", "/ready");
          assertThat(ready.status()).isEqualTo(200);
          assertThat(ready.json().path("short").asText()).startsWith("Disk 2 is down");
          assertThat(sentence(test, "copies-missing"))
              .startsWith(
                  "Disk 2 is down, so some objects lack a copy. Bring it back, or add a new");
          test.start(2);
          test.await("the end of all problems", () -> test.problems().isEmpty());
        });
  }

  @Test
  void twoMayNot() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.stop(1);
          test.stop(2);
          test.awaitDown(1);
          test.awaitDown(2);

          Reply ready = test.ask("GET", "/ready");
          assertThat(ready.status()).isEqualTo(503);
          assertThat(ready.text()).contains("no disk answers for ");
          assertThat(sentence(test, "not-ready"))
              .startsWith("1024 of 1024 parts of the store cannot be reached")
              .contains(
                  "A disk set works while most of its disks run. Start the server of disk 1 or 2 again.");
          test.start(1);
          test.awaitReady();
        });
  }

  @Test
  void aWorkerWithoutItsCopiesIsNotReady() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          assertThat(test.ask(0, "POST", "/close").status()).isEqualTo(200);

          Reply ready = test.ask(0, "GET", "/ready");
          assertThat(ready.status()).isEqualTo(503);
          assertThat(ready.text()).contains("This disk's database is closed");
          assertThat(test.ask(0, "POST", "/worker/0").status()).isEqualTo(200);
          test.await("a ready worker", () -> test.ask(0, "GET", "/ready").status() == 200);
        });
  }
}
