package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Samples;
import io.kittenfs.wire.cluster.DiskReport;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A master is ready while all keys can be read and written. */
class ReadinessOfAMasterTest {
  @TempDir private Path data;
  private final FakeClock clock = new FakeClock();

  @Test
  void needsOwnersThatAreHeardAndHaveSpace() {
    try (MasterFixture master = new MasterFixture(data, clock, Duration.ZERO, true);
        FakeCluster cluster = new FakeCluster(master)) {
      cluster.awaitFirstMap(clock, 2);
      assertThat(master.get("/ready").status()).isEqualTo(200);

      clock.move(Duration.ofSeconds(3));
      cluster.workers.get(1).register(master.server());
      assertThat(problem(master))
          .contains("512 of 1024 parts of the store cannot be reached", "disk 0 does not answer");

      cluster.workers.get(0).disk = new DiskReport(5, 900, true, true);
      cluster.heartbeat(0);
      assertThat(problem(master))
          .contains("512 of 1024 parts of the store take no writes", "disk 0");

      cluster.workers.get(0).disk = Samples.diskSpace(50, 900, true);
      cluster.heartbeat(0);
      assertThat(master.get("/ready").status()).isEqualTo(200);
    }
  }

  private static String problem(MasterFixture master) {
    Answer answer = master.get("/ready");
    assertThat(answer.status()).isEqualTo(503);
    return answer.body().path("detail").asText();
  }
}
