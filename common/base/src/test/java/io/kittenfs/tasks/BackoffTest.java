package io.kittenfs.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {
  @Test
  void pausesDoubleFromTheFirstToTheLongest() {
    Backoff backoff = new Backoff(Duration.ofSeconds(3), Duration.ofSeconds(20));
    assertThat(Stream.iterate(Duration.ZERO, backoff::pauseAfter).limit(6).map(Duration::toSeconds))
        .containsExactly(0L, 3L, 6L, 12L, 20L, 20L);
  }
}
