package io.kittenfs.e2e.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.client.Body;
import io.kittenfs.client.KittenClient;
import io.kittenfs.client.KittenClientException;
import io.kittenfs.client.Watch;
import io.kittenfs.e2e.dev.DevCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An empty poll of a watch means that no key has changed, on any worker. */
class DelayedChangesIT {
  @Test
  void aPollFailsWhileAWorkerIsAwayAndGoesOnAfterwards(@TempDir Path directory) {
    try (DevCluster cluster = DevCluster.start(directory, 2);
        KittenClient client = KittenClient.at(cluster.master().url()).build()) {
      cluster.awaitSpread(2);
      try (Watch watch = client.watch("", "now")) {
        cluster.worker(1).stop();
        assertThatThrownBy(() -> watch.poll(Duration.ZERO))
            .isInstanceOfSatisfying(
                KittenClientException.class, e -> assertThat(e.code()).isEqualTo(503))
            .hasMessageContaining("cannot be read now");

        cluster.worker(1).start();
        client.put("key", Body.of(""));
        assertThat(watch.next().key()).isEqualTo("key");
      }
    }
  }
}
