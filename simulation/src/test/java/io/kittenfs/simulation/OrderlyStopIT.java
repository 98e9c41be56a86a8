package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A worker that is stopped hands its groups over first, so that they need not wait for an election.
 */
class OrderlyStopIT {

  @TempDir private Path directory;

  @Test
  void othersLeadWhenItHasStopped() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.fill("first");
          for (int worker = 0; worker < 3; worker++) {
            test.stop(worker);

            assertThat(
                    IntStream.of((worker + 1) % 3, (worker + 2) % 3)
                        .boxed()
                        .flatMap(
                            other ->
                                test
                                    .ask(other, "GET", "/stats")
                                    .json()
                                    .path("groups")
                                    .findValuesAsText("role")
                                    .stream()))
                .filteredOn(role -> !role.equals("follower"))
                .hasSize(3);
            test.start(worker);
            test.awaitRest();
          }
          test.assertStoredOn(0);
        });
  }
}
