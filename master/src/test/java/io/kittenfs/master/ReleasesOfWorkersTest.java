package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.wire.Releases;
import io.kittenfs.wire.cluster.HeartbeatReply;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A master accepts the workers of this release and of the previous one, and no older ones. */
class ReleasesOfWorkersTest {
  @TempDir Path data;
  private final FakeClock clock = new FakeClock();
  private MasterFixture master;
  private FakeCluster cluster;

  @BeforeEach
  void start() {
    master = new MasterFixture(data.resolve("one"), clock, Duration.ZERO);
    cluster = new FakeCluster(master);
    cluster.awaitFirstMap(clock, 2);
  }

  @AfterEach
  void stop() {
    cluster.close();
    master.close();
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(ints = {2, 3, 4, 5, 6})
  void anOlderOneIsRefusedWithBothWaysToUpgrade(Integer format) {
    FakeWorker old = cluster.workers.get(0);
    old.format = format;
    old.incarnation++;

    assertThatThrownBy(() -> old.register(master.server()))
        .hasMessageContainingAll(old.url(), "Stop all machines", "one at a time to 1.3.0");

    // The master has not counted that start.
    old.incarnation--;
    old.format = Releases.FORMAT;
    assertThat(old.register(master.server()).index()).isNotNull();
  }

  @Test
  void workersLearnTheLowestFormatAndHowLongValuesAreKept() {
    FakeWorker next = cluster.workers.get(1);
    next.format = Releases.FORMAT + 1;
    cluster.heartbeat();

    HeartbeatReply reply = next.register(master.server());

    assertThat(reply.commonFormat()).isEqualTo(Releases.FORMAT);
    assertThat(reply.keepDeletedMs()).isEqualTo(Duration.ofDays(1).toMillis());
  }

  @Test
  void thePreviousReleaseIsRefusedOnceAllWorkersAreUpgraded() {
    cluster.heartbeat();
    FakeWorker old = cluster.workers.get(0);
    old.format = Releases.PREVIOUS_FORMAT;

    assertThatThrownBy(() -> old.register(master.server())).hasMessageContaining("Upgrade it");
  }
}
