package io.kittenfs.worker.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.worker.groups.lifecycle.ReopenBackoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Failed hand-overs, which stop writes, are repeated less and less often. */
class HandOverPausesTest {
  private long now;
  private final ReopenBackoff pauses = new ReopenBackoff(HandOvers.MAX_PAUSE, () -> now);

  @Test
  void eachPauseIsTwiceTheOneBeforeUpToAMinute() {
    List<Long> tried = new ArrayList<>();
    for (long second = 0; second < 4_000; second++) {
      now = Duration.ofSeconds(second).toNanos();
      if (pauses.mayTry(7)) {
        tried.add(second);
      }
    }
    assertThat(tried).startsWith(0L, 10L, 30L, 70L, 130L, 190L);
  }

  @Test
  void afterALongTimeWithoutOneItBeginsAnew() {
    assertThat(pauses.mayTry(7)).isTrue();
    now = Duration.ofSeconds(10).toNanos();
    assertThat(pauses.mayTry(7)).isTrue();
    now += Duration.ofSeconds(60).toNanos();
    assertThat(pauses.mayTry(7)).isTrue();
    now += Duration.ofSeconds(10).toNanos();
    assertThat(pauses.mayTry(7)).isTrue();
  }

  @Test
  void groupsDoNotWaitForEachOther() {
    assertThat(pauses.mayTry(7)).isTrue();
    assertThat(pauses.mayTry(8)).isTrue();
    assertThat(pauses.mayTry(7)).isFalse();
  }
}
