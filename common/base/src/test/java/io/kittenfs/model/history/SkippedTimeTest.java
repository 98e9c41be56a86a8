package io.kittenfs.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ages without the skipped time, compared with a clock that never jumps. */
class SkippedTimeTest {
  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final int EXACT_JUMPS = 32;

  @ParameterizedTest
  @ValueSource(ints = {1, 5, EXACT_JUMPS, 500})
  void noAgeIsTooLargeAndAllAgesAreReached(int jumps) {
    Random random = new Random(jumps);
    Map<Long, Long> trueTimeByDate = new HashMap<>();
    SkippedTime skipped = SkippedTime.NONE;
    long trueTime = 0;
    long wall = 0;
    for (int i = 0; i < jumps; i++) {
      trueTimeByDate.put(wall, trueTime);
      long run = random.nextLong(1, 12 * HOUR);
      long jump = random.nextLong(1, 48 * HOUR);
      trueTime += run;
      wall += run + jump;
      skipped = skipped.afterJump(jump, wall);
    }

    assertThat(skipped.spans()).hasSizeLessThanOrEqualTo(EXACT_JUMPS);
    long maxDelay = jumps <= EXACT_JUMPS ? 0 : trueTime / 10;
    for (Map.Entry<Long, Long> stored : trueTimeByDate.entrySet()) {
      long date = stored.getKey();
      long age = trueTime - stored.getValue();
      assertThat(hasAge(skipped, date, age + 1, wall)).isFalse();
      assertThat(hasAge(skipped, date, age, wall + maxDelay)).isTrue();
    }
  }

  /** Asks in both ways, which must agree. */
  private static boolean hasAge(SkippedTime skipped, long date, long age, long now) {
    boolean hasEnded =
        skipped.hasEnded(
            Instant.ofEpochMilli(date),
            Instant.ofEpochMilli(date + age),
            Instant.ofEpochMilli(now));
    assertThat(date <= skipped.latestDateWithAge(Duration.ofMillis(age), now)).isEqualTo(hasEnded);
    return hasEnded;
  }

  @Test
  void aCorrectionUndoesOnlyItsOwnJump() {
    SkippedTime slept = SkippedTime.NONE.afterJump(8 * HOUR, 10 * HOUR);

    assertThat(slept.afterJump(HOUR, 20 * HOUR).afterCorrection(HOUR, 90 * HOUR)).isEqualTo(slept);
    assertThat(slept.afterCorrection(HOUR, 90 * HOUR)).isEqualTo(slept);
  }
}
