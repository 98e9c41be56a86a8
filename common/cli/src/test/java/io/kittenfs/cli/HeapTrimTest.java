package io.kittenfs.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The heap is collected when it has grown and after work, but not again and again. */
class HeapTrimTest {
  private static final long MIB = 1 << 20;

  private long live = 30 * MIB;
  private long garbage;
  private int collections;
  private final HeapTrim trim =
      new HeapTrim(
          () -> live + garbage,
          () -> {
            garbage = 0;
            collections++;
          });

  @Test
  void garbageIsBoundedAndGoesAfterTheWork() {
    for (int i = 0; i < 105; i++) {
      garbage += 10 * MIB;
      trim.poll();
      assertThat(garbage).isLessThan(100 * MIB);
    }
    int duringWork = collections;
    IntStream.range(0, 1_000).forEach(any -> trim.poll());
    assertThat(collections).isEqualTo(duringWork + 1);
  }

  @Test
  void liveDataCostsOneCollectionEachTimeItDoubles() {
    for (int i = 0; i < 400; i++) {
      live += 10 * MIB;
      trim.poll();
    }
    assertThat(collections).isBetween(4, 7);
  }
}
