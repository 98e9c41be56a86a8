package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.simulation.clients.KeySender;
import io.kittenfs.simulation.clients.Tolerance;
import io.kittenfs.simulation.history.Answer;
import io.kittenfs.simulation.history.Request;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The load detects keys that expire too late or too early. */
class ExpiringLoadTest {
  private static final List<String> NODE = List.of("memory");
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final AtomicLong clock = new AtomicLong();

  /** Uses keys that expire after this number of seconds instead of the requested three. */
  private void useKeysThatLive(int seconds) {
    Map<String, Long> births = new HashMap<>();
    KeySender keys =
        (node, key, request, size) -> {
          if (request instanceof Request.Put) {
            births.put(key.substring(0, key.indexOf('?')), clock.get());
            return new Answer.Stored(true, "\"1\"");
          }
          return clock.get() - births.get(key) < seconds * SECOND
              ? new Answer.OpenValue(key, "\"1\"")
              : new Answer.Missing();
        };
    ExpiringLoad load = new ExpiringLoad(keys, Tolerance.whileNodesDie(), clock::get);
    Random random = new Random(1);
    for (int turn = 0; turn < 50; turn++) {
      load.turn(NODE, random);
      clock.addAndGet(SECOND / 4);
    }
  }

  @Test
  void aKeyThatLivesAsLongAsItIsToldToIsSound() {
    assertThatCode(() -> useKeysThatLive(3)).doesNotThrowAnyException();
  }

  @Test
  void aKeyThatLivesOnIsFound() {
    assertThatThrownBy(() -> useKeysThatLive(8)).hasMessageContaining("still there");
  }

  @Test
  void aKeyThatIsGoneTooSoonIsFound() {
    assertThatThrownBy(() -> useKeysThatLive(1)).hasMessageContaining("gone already");
  }
}
