package io.kittenfs.master.rebalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.master.membership.ClusterFactsFixture;
import io.kittenfs.wire.cluster.DiskLoad;
import io.kittenfs.wire.cluster.DiskReport;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Directories with a capacity count the room of their common file system once. */
class RoomForADrainTest {
  @ParameterizedTest
  @CsvSource({"a, b, c, -100", "a, b, b, 200", "b, b, b, -100"})
  void sevenHundredBytesLeave(String leaving, String second, String third, long missing) {
    ClusterFactsFixture cluster = new ClusterFactsFixture(0);
    IntStream.rangeClosed(1, 3).forEach(port -> cluster.join("http://machine:" + port));
    cluster.bootstrap(0, 1, 2);
    cluster.disk(0, withCapacity("0", leaving, 700));
    cluster.disk(1, withCapacity("1", second, 0));
    cluster.disk(2, withCapacity("2", third, 0));
    assertThat(new Disks(cluster.facts()).bytesLackingToDrain(0)).isEqualTo(missing);
  }

  /** It has room for 400 bytes, on a file system with room for 500. */
  private static DiskReport withCapacity(String directory, String fileSystem, long used) {
    DiskLoad load =
        new DiskLoad(
            directory,
            directory,
            used,
            400,
            new TreeMap<>(),
            new DiskLoad.FileSystem(fileSystem, 600));
    return new DiskReport(
        500, 2000, false, 0, false, false, null, 100, false, null, false, 0, load, null, null);
  }
}
