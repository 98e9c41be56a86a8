package io.kittenfs.worker.links;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A disk is slow when one write waits for seconds, not when it is always busy. */
class DiskLatencyTest {
  private Map<Integer, Long> pending = Map.of();
  private boolean isFrozen;
  private final DiskLatency disk = new DiskLatency(() -> pending, () -> isFrozen);

  private void poll(int rounds, Map<Integer, Long> writes) {
    pending = writes;
    IntStream.range(0, rounds).forEach(round -> disk.poll());
  }

  @Test
  void aBusyDiskIsNotSlow() {
    LongStream.range(0, 10).forEach(write -> poll(2, Map.of(7, write)));

    assertThat(disk.isSlow()).isFalse();
  }

  @Test
  void aWriteThatWaitsMakesItSlowAndThenStalled() {
    poll(3, Map.of(7, 1L));
    assertThat(disk.isSlow()).isTrue();
    assertThat(disk.isStuck()).isTrue();
    assertThat(disk.hasStalled()).isFalse();

    poll(3, Map.of(7, 1L));
    assertThat(disk.hasStalled()).isTrue();
  }

  @Test
  void aFrozenDiskIsSlowAlthoughNoWriteWaits() {
    isFrozen = true;
    poll(1, Map.of());

    assertThat(disk.isSlow()).isTrue();
    assertThat(disk.isStuck()).isTrue();
  }

  @Test
  void aStallIsRememberedForHalfAMinute() {
    poll(6, Map.of(7, 1L));
    poll(29, Map.of());
    assertThat(disk.isStuck()).isFalse();
    assertThat(disk.hasStalled()).isTrue();

    poll(1, Map.of());
    assertThat(disk.isSlow()).isFalse();
  }
}
