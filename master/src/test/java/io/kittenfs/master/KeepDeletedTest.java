package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workers keep deleted values only when all of them can, because they exchange slots. */
class KeepDeletedTest {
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

  private Long told(FakeWorker worker) {
    return worker.register(master.server()).keepDeletedMs();
  }

  @Test
  void notBeforeTheLastWorkerIsUpgraded() {
    FakeWorker old = cluster.workers.get(0);
    FakeWorker upgraded = cluster.workers.get(1);
    old.keepsDeleted = null;
    assertThat(told(old)).isNull();
    assertThat(told(upgraded)).isNull();
    old.keepsDeleted = true;
    cluster.heartbeat();
    assertThat(told(old)).isEqualTo(Duration.ofDays(1).toMillis());
    assertThat(told(upgraded)).isEqualTo(Duration.ofDays(1).toMillis());
  }

  @Test
  void newCommandsWaitForTheLastWorkerToo() {
    FakeWorker old = cluster.workers.get(0);
    FakeWorker upgraded = cluster.workers.get(1);
    old.format = null;
    cluster.heartbeat();
    assertThat(upgraded.register(master.server()).commonFormat()).isEqualTo(1);

    old.format = 2;
    cluster.heartbeat();
    assertThat(upgraded.register(master.server()).commonFormat()).isEqualTo(2);
  }
}
