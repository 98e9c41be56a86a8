package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.wire.cluster.DiskLoad;
import io.kittenfs.wire.cluster.DiskReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The room for values is that of the disk that fills first. */
class UsableSpaceTest {
  @ParameterizedTest
  @CsvSource({"9000, 500, 400", "8000, 5000, 800", "8000, 50, 0"})
  void besideADiskWithRoomFor400(long total, long free, long usable, @TempDir Path data) {
    FakeClock clock = new FakeClock();
    try (MasterFixture master = new MasterFixture(data, clock, Duration.ZERO);
        FakeCluster cluster = new FakeCluster(master)) {
      cluster.awaitFirstMap(clock, 2);
      cluster.workers.get(0).disk =
          new DiskReport(
              500, 9000, false, 0, false, false, null, 100, false, null, false, 0, null, null,
              null);
      cluster.workers.get(1).disk =
          new DiskReport(
              free, total, false, 0, false, false, null, 100, false, null, false, 0, null, null,
              null);
      cluster.heartbeat(0);
      assertThat(master.get("/").body().path("usable_bytes").asLong(-1)).isEqualTo(usable);
    }
  }

  @ParameterizedTest
  @CsvSource({"one, one, 500", "one, other, 800"})
  void capacitiesOnOneFileSystemShareItsRoom(
      String first, String second, long usable, @TempDir Path data) {
    FakeClock clock = new FakeClock();
    try (MasterFixture master = new MasterFixture(data, clock, Duration.ZERO);
        FakeCluster cluster = new FakeCluster(master)) {
      cluster.awaitFirstMap(clock, 2);
      cluster.workers.get(0).disk = withCapacity("a", first);
      cluster.workers.get(1).disk = withCapacity("b", second);
      cluster.heartbeat(0);
      assertThat(master.get("/").body().path("usable_bytes").asLong(-1)).isEqualTo(usable);
    }
  }

  @Test
  void aDiskThatRefusesWritesHasNoRoomWhateverIsFree(@TempDir Path data) {
    FakeClock clock = new FakeClock();
    try (MasterFixture master = new MasterFixture(data, clock, Duration.ZERO);
        FakeCluster cluster = new FakeCluster(master)) {
      cluster.awaitFirstMap(clock, 2);
      cluster.workers.get(0).disk = new DiskReport(500, 9000, false, false);
      cluster.workers.get(1).disk = new DiskReport(500, 8000, false, true);
      cluster.heartbeat(0);
      assertThat(master.get("/").body().path("usable_bytes").asLong(-1)).isZero();
    }
  }

  /** It has room for 400 bytes, on a file system with room for 500. */
  private static DiskReport withCapacity(String directory, String fileSystem) {
    DiskLoad load =
        new DiskLoad(
            directory,
            directory,
            0,
            400,
            new TreeMap<>(),
            new DiskLoad.FileSystem(fileSystem, 600));
    return new DiskReport(
        500, 500, false, 0, false, false, null, 100, false, null, false, 0, load, null, null);
  }
}
