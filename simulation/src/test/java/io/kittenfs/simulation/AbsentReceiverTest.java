package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.cluster.RemoteRules;
import io.kittenfs.fixture.Effort;
import io.kittenfs.model.SettingsChange;
import io.kittenfs.store.record.Mark;
import io.kittenfs.wire.WireJson;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A receiver that is down for days gets what it has missed. If that is no longer known, {@code
 * status} says so.
 */
class AbsentReceiverTest {
  @ParameterizedTest
  @ValueSource(ints = {5, 9})
  void returns(int days, @TempDir Path directory) throws IOException {
    Closeable logs = Journal.captureLogs();
    try (logs) {
      new Simulation(Effort.seed())
          .run(
              directory,
              1,
              false,
              cluster -> {
                try {
                  play(cluster, days);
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

    if (days < Mark.LIFETIME.toDays()) {
      events.check();
      assertThat(store.send("GET", "/problems").text()).doesNotContain("events-");
    } else {
      assertThat(store.send("GET", "/problems").text()).contains("events-lost");
      assertThat(
              cluster
                  .client()
                  .post(
                      cluster.master(),
                      RemoteRules.PATH,
                      WireJson.text(SettingsChange.of("inbox").events(List.of())))
                  .status())
          .isEqualTo(204);
      events.begin();
      store.send("PUT", "/kv/inbox/old");
      store.send("PUT", "/kv/inbox/new");
      events.check();
    }
  }
}
