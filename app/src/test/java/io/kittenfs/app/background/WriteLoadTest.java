package io.kittenfs.app.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.app.OneMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The load of {@code kittenfs demo} notices what the cluster loses. */
class WriteLoadTest {
  @TempDir private Path data;
  private final AtomicLong now = new AtomicLong();

  @Test
  void countsAcknowledgedWritesThatAreGone() throws IOException {
    try (OneMachine cluster = new OneMachine(data);
        WriteLoad load =
            new WriteLoad(
                List.of("http://127.0.0.1:" + cluster.client().port()), now::get, new Random(1))) {
      load.start();
      long early = await().until(() -> load.counts().acknowledged(), count -> count > 2);
      // On a busy machine, some of these were stored too late to be acknowledged.
      List<String> keys =
          cluster.client().send("GET", "/kv?prefix=demo/").json().findValuesAsText("key");
      for (int i = 0; i < keys.size(); i++) {
        if (i % 2 == 0) {
          assertThat(cluster.client().send("DELETE", "/kv?key=" + keys.get(i)).status())
              .isEqualTo(204);
        } else {
          cluster.put(keys.get(i), "another value");
        }
      }
      await().until(() -> load.counts().acknowledged() > keys.size());

      now.addAndGet(Duration.ofMinutes(1).toNanos());

      await().until(() -> load.counts().compared() > keys.size());
      assertThat(load.counts().lost()).isBetween(early, (long) keys.size());
      assertThat(load.counts().longestPauseMs()).isEqualTo(60_000);
    }
  }
}
