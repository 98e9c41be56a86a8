package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.BitRot;
import io.kittenfs.fixture.FilesBelow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a cluster with one copy of each value, damage is reported before a client reads the value. */
class DamageWithoutCopiesIT {

  @TempDir private Path directory;

  private static long corrupt(Scenario test) {
    return test.ask(0, "GET", "/stats").json().path("corrupt").asLong(-1);
  }

  @Test
  void itIsFoundBeforeSomebodyReadsIt() throws IOException {
    Scenario.play(
        directory,
        1,
        1,
        test -> {
          Host worker = test.worker(0);
          test.journal().allowErrors("damaged");
          test.put("shared", Scenario.LARGE);
          assertThat(test.client().putAt(worker, "/put/own", Scenario.LARGE).status())
              .isEqualTo(201);
          assertThat(corrupt(test)).isZero();

          FilesBelow.blobs(worker.disk().data()).forEach(BitRot::flip);
          test.cluster().nodes().forEach(node -> node.setClockError(Duration.ofMinutes(61)));

          test.await("two damaged values", () -> corrupt(test) == 2);
          test.await(
              "the event", () -> test.ask("GET", "/events").text().contains("values-damaged"));
          assertThat(test.ask(0, "GET", "/metrics").text()).contains("kittenfs_corrupt 2.0");
          test.await(
              "the master's metric",
              () ->
                  test.ask("GET", "/metrics")
                      .text()
                      .contains("kittenfs_workers_corrupt{worker=\"0\"} 2.0"));

          test.put("shared", Scenario.LARGE);
          assertThat(test.ask(0, "DELETE", "/delete/own").status()).isEqualTo(204);
          assertThat(corrupt(test)).isZero();
        });
  }
}
