package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.simulation.checks.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cursor misses no change, whichever worker has made it. */
class FeedOfSeveralWorkersIT {
  @TempDir private Path directory;

  /** Reads the feed through worker 0. */
  private static final class Consumer {
    private final Scenario test;
    private final Set<String> changed = new HashSet<>();
    private String cursor = "now";

    Consumer(Scenario test) {
      this.test = test;
      catchUp();
    }

    private JsonNode read() {
      Reply reply = test.ask(0, "GET", "/kv:changes?since=" + cursor);
      assertThat(reply.status()).as("%s", reply).isEqualTo(200);
      changed.addAll(reply.json().path("changes").findValuesAsText("key"));
      cursor = reply.json().path("cursor").asText();
      return reply.json();
    }

    private void catchUp() {
      test.await(
          "all changes",
          () -> {
            JsonNode page = read();
            return !page.path("more").asBoolean() && !page.has("delayed");
          });
    }
  }

  @Test
  void aChangeMovesWithItsSlot() throws IOException {
    Scenario.play(
        directory,
        1,
        2,
        test -> {
          String key = test.keyOf(1);
          Consumer consumer = new Consumer(test);
          test.put(key, "value");

          test.order("POST", "/workers/1/drain");
          test.awaitRest();
          consumer.catchUp();

          assertThat(consumer.changed).containsExactly(key);
        });
  }

  @Test
  void aChangeOfAWorkerThatWasCutOffFollowsNewerOnes() throws IOException {
    Scenario.play(
        directory,
        1,
        2,
        test -> {
          String older = test.keyOf(1);
          String newer = test.keyOf(0);
          Consumer consumer = new Consumer(test);
          test.put(older, "value");
          test.pause(Duration.ofSeconds(1));
          test.put(newer, "value");

          test.cluster().isolate(test.worker(1), Duration.ofHours(1));
          assertThat(consumer.read().has("delayed")).isTrue();
          test.cluster().network().heal();
          consumer.catchUp();

          assertThat(consumer.changed).containsExactlyInAnyOrder(older, newer);
        });
  }
}
