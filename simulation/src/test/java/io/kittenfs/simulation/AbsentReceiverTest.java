package io.kittenfs.simulation;

import io.kittenfs.fixture.Effort;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A receiver that is down gets what it has missed, also after the feed has forgotten that. */
class AbsentReceiverTest {
  @Test
  void returns(@TempDir Path directory) throws IOException {
    Closeable logs = Journal.captureLogs();
    try (logs) {
      new Simulation(Effort.seed())
          .run(
              directory,
              1,
              false,
              cluster -> {
                try {
                  play(cluster, 30);
                } catch (IOException e) {
                  throw new UncheckedIOException(e);
                }
              });
    }
  }

  private static void play(SimulatedCluster cluster, int days) throws IOException {
    Operator store = new Operator(cluster, 1, Duration.ZERO);
    Scenario test = store.test();
    BucketEvents events = new BucketEvents(cluster, List.of("inbox"));
    events.begin();
    store.send("PUT", "/kv/inbox/old");
    events.check();

    cluster.network().receiver().setDownFor(Duration.ofDays(days));
    store.send("DELETE", "/kv/inbox/old");
    store.send("PUT", "/kv/inbox/new");
    test.await("the problem", () -> store.send("GET", "/problems").text().contains("events-stuck"));
    store.letPass(Duration.ofDays(days));
    for (Host node : cluster.nodes()) {
      cluster.crash(node, true);
      node.start();
    }
    test.awaitReady();
    store.letPass(Duration.ZERO);
    test.pause(Duration.ofMinutes(3));
    cluster.network().receiver().setDownFor(Duration.ZERO);

    events.check();
    test.await(
        "the end of the problem", () -> !store.send("GET", "/problems").text().contains("events-"));
  }
}
