package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.simulation.checks.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Even if it is cut off or restarted, a copy that answers has every write that was acknowledged
 * before the reported staleness.
 */
class StaleReadsUnderFaultsIT {
  private static final Duration CUT_OFF = Duration.ofSeconds(15);

  @TempDir private Path directory;

  /** Counts up in one key, and reads it from each copy. */
  private static final class Counter {
    private final Scenario test;

    /** The numbers, by the time of their acknowledgement. */
    private final NavigableMap<Long, Integer> acknowledged =
        new TreeMap<>(Map.of(Long.MIN_VALUE, 0));

    private int old;
    private int refused;

    Counter(Scenario test) {
      this.test = test;
    }

    private long now() {
      return test.cluster().simulator().now();
    }

    void runFor(Duration length) {
      for (long end = now() + length.toNanos(); now() < end; ) {
        int number = acknowledged.size();
        test.put("counter", Integer.toString(number));
        acknowledged.put(now(), number);
        IntStream.range(0, 3).forEach(this::read);
        test.pause(Duration.ofMillis(500));
      }
    }

    private void read(int worker) {
      long begin = now();
      Reply reply = test.ask(worker, "GET", "/local/kv/counter?consistency=stale&max_stale=3s");
      assertThat(reply.status()).as("%s", reply).isIn(200, 404, 421, 503);
      if (reply.status() > 404) {
        refused++;
        return;
      }
      Duration staleness = Duration.ofMillis(Long.parseLong(reply.header("Kitten-Staleness-Ms")));
      int found = reply.status() == 200 ? Integer.parseInt(reply.text()) : 0;
      assertThat(staleness).isLessThanOrEqualTo(Duration.ofSeconds(3));
      assertThat(found)
          .as("on worker %d, %s old", worker, staleness)
          .isGreaterThanOrEqualTo(acknowledged.lowerEntry(begin - staleness.toNanos()).getValue());
      old += found < acknowledged.lastEntry().getValue() ? 1 : 0;
    }
  }

  @Test
  void noCopyIsOlderThanItSays() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          Counter counter = new Counter(test);
          for (int worker = 0; worker < 3; worker++) {
            counter.runFor(Duration.ofSeconds(3));
            test.cluster().isolate(test.worker(worker), CUT_OFF);
            counter.runFor(CUT_OFF);
            test.awaitRest();
            test.stop(worker);
            test.start(worker);
          }

          assertThat(counter.old).as("old values").isPositive();
          assertThat(counter.refused).as("refusals").isPositive();
        });
  }
}
