package io.kittenfs.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.wire.DiskSpace;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** When a disk becomes nearly full, and when that ends. */
class DiskWatchTest {
  private final AtomicLong free = new AtomicLong();

  private boolean isNearlyFull(DiskWatch disk, long now) {
    free.set(now);
    return disk.poll(false).nearlyFull();
  }

  @Test
  void itIsNearlyFullBelowTwiceMinFreeUntilThreeTimesThatIsFree() {
    DiskWatch disk = new DiskWatch(free::get, () -> 0, () -> 0, () -> 9000, 100);
    assertThat(isNearlyFull(disk, 200)).isFalse();
    assertThat(disk.poll(false))
        .isEqualTo(
            new DiskSpace(
                200, 9000, false, 0, false, false, null, 100, false, null, false, 0, null, null,
                null));
    assertThat(isNearlyFull(disk, 199)).isTrue();
    assertThat(isNearlyFull(disk, 299)).isTrue();
    assertThat(isNearlyFull(disk, 300)).isFalse();
    assertThat(isNearlyFull(disk, 299)).isFalse();
  }

  @Test
  void itIsFullBelowMinFree() {
    DiskWatch disk = new DiskWatch(free::get, () -> 0, () -> 0, () -> 9000, 100);
    free.set(100);
    assertThat(disk.poll(false).full()).isFalse();
    free.set(99);
    assertThat(disk.poll(false).full()).isTrue();
  }

  @Test
  void itNeverIsWithoutMinFree() {
    assertThat(isNearlyFull(new DiskWatch(free::get, () -> 0, () -> 0, () -> 9000, 0), 0))
        .isFalse();
  }

  @Test
  void whatGivesWayByItselfCountsAsFreeUntilWritesAreRefused() {
    DiskWatch disk = new DiskWatch(free::get, () -> 500, () -> 0, () -> 9000, 100);
    assertThat(isNearlyFull(disk, 100)).isFalse();
    assertThat(isNearlyFull(disk, 99)).isTrue();
    assertThat(isNearlyFull(disk, 149)).isTrue();
    assertThat(isNearlyFull(disk, 150)).isFalse();
  }

  @Test
  void itIsFullWhileACompactionNeedsTheRest() {
    free.set(1000);
    assertThat(new DiskWatch(free::get, () -> 0, () -> 901, () -> 9000, 100).poll(false).full())
        .isTrue();
  }
}
