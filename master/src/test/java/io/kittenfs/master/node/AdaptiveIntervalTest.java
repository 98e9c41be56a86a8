package io.kittenfs.master.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.master.membership.MasterTimes;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A master takes five steps per second, and one when it is idle. */
class AdaptiveIntervalTest {
  private static final Duration LIVELY = MasterTimes.DEFAULT.pause();

  private final AdaptiveInterval rhythm = new AdaptiveInterval(LIVELY);
  private final Object state = new Object();

  @Test
  void whileSomethingGoesOnThePausesAreShort() {
    assertThat(shortPauses(1000, state, true)).isEqualTo(1000);
  }

  @Test
  void afterAChangeTheyAreShortForTenSeconds() {
    assertThat(shortPauses(1000, state, false)).isEqualTo(50);
    assertThat(shortPauses(1000, new Object(), false)).isEqualTo(50);
  }

  @Test
  void afterWhatWentOnTheyAreShortForTenSeconds() {
    assertThat(shortPauses(1000, state, true)).isEqualTo(1000);
    assertThat(shortPauses(1000, new Object(), false)).isEqualTo(50);
  }

  private long shortPauses(int looks, Object now, boolean busy) {
    return IntStream.range(0, looks)
        .filter(poll -> rhythm.nextPause(now, seen -> busy).equals(LIVELY))
        .count();
  }
}
