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
      await().until(() -> load.counts().acknowledged() > 2);
      assertThat(cluster.client().send("DELETE", "/kv?key=demo/0").status()).isEqualTo(204);
      cluster.put("demo/1", "another value");

      now.addAndGet(Duration.ofMinutes(1).toNanos());

      await().until(() -> load.counts().compared() > 2);
      assertThat(load.counts().lost()).isEqualTo(2);
      assertThat(load.counts().longestPauseMs()).isEqualTo(60_000);
    }
  }
}
