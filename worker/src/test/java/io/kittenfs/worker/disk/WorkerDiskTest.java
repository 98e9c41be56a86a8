package io.kittenfs.worker.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.files.FileSystems;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a worker measures on its disk. */
class WorkerDiskTest {
  @TempDir private Path directory;
  private final AtomicLong free = new AtomicLong();
  private final FileSystems fileSystems = any -> free.get();
  private final DiskHealth health = new DiskHealth(fileSystems, () -> 0, () -> {});

  private WorkerDisk disk(long minFree) {
    return new WorkerDisk(directory, fileSystems, OptionalLong.empty(), minFree, health);
  }

  private boolean isNearlyFull(WorkerDisk disk, long now, long yielding) {
    free.set(now);
    return disk.checkNearlyFull(yielding, 0);
  }

  @Test
  void itIsNearlyFullBelowTwiceMinFreeUntilThreeTimesThatIsFree() {
    WorkerDisk disk = disk(100);
    assertThat(isNearlyFull(disk, 200, 0)).isFalse();
    assertThat(isNearlyFull(disk, 199, 0)).isTrue();
    assertThat(isNearlyFull(disk, 299, 0)).isTrue();
    assertThat(isNearlyFull(disk, 300, 0)).isFalse();
    assertThat(isNearlyFull(disk, 200, 0)).isFalse();
  }

  @Test
  void withoutMinFreeItIsNeverNearlyFull() {
    assertThat(isNearlyFull(disk(0), 0, 0)).isFalse();
  }

  @Test
  void whatGivesWayCountsUntilWritesAreRefused() {
    WorkerDisk disk = disk(100);
    assertThat(isNearlyFull(disk, 100, 500)).isFalse();
    assertThat(isNearlyFull(disk, 99, 500)).isTrue();
    assertThat(isNearlyFull(disk, 149, 500)).isTrue();
    assertThat(isNearlyFull(disk, 150, 500)).isFalse();
  }

  @Test
  void itIsNearlyFullWhileACompactionNeedsTheRest() {
    free.set(1000);
    assertThat(disk(100).checkNearlyFull(0, 900)).isFalse();
    assertThat(disk(100).checkNearlyFull(0, 901)).isTrue();
  }
}
