package io.kittenfs.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A thread that waits for a condition continues when it is signalled and holds, or gives up. */
class SignalTest {
  private final VirtualScheduler scheduler = new VirtualScheduler();
  private final Signal signal = new Signal();
  private int count;

  private void countAt(int second) {
    scheduler.after(
        Duration.ofSeconds(second),
        () -> {
          count++;
          signal.raise();
        });
  }

  @Test
  void continuesAtTheFirstSignalAfterWhichTheConditionHolds() throws InterruptedException {
    IntStream.of(1, 2, 3).forEach(this::countAt);

    assertThat(signal.await(scheduler, () -> count >= 2, Duration.ofMinutes(1))).isTrue();
    assertThat(scheduler.millis()).isEqualTo(2_000);
  }

  @Test
  void signalsDoNotExtendTheLimit() throws InterruptedException {
    IntStream.of(4, 8, 12).forEach(this::countAt);

    assertThat(signal.await(scheduler, () -> count >= 3, Duration.ofSeconds(10))).isFalse();
    assertThat(scheduler.millis()).isEqualTo(10_000);
  }
}
