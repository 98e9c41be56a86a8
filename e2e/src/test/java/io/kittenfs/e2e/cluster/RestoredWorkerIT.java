package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.MoreFiles;
import io.kittenfs.e2e.dev.DevCluster;
import io.kittenfs.e2e.dev.DevNode;
import io.kittenfs.fixture.FilesBelow;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores the directory of a worker, as docs/nodes.md describes it for one copy. */
class RestoredWorkerIT {
  private static final int KEYS = 40;

  @TempDir private Path directory;

  @Test
  void hasItsKeysAsTheyWere() throws IOException {
    Path data = directory.resolve("worker-0");
    Path backup = directory.resolve("backup");
    try (DevCluster cluster = DevCluster.start(directory, 2)) {
      DevNode worker = cluster.worker(0);
      putAll(cluster, "before");
      worker.stop();
      FilesBelow.copy(data, backup);
      worker.start();
      awaitReady(cluster);
      putAll(cluster, "after");

      worker.stop();
      MoreFiles.deleteRecursively(data);
      FilesBelow.copy(backup, data);
      // A service manager starts it again and again.
      for (int start = 0; start < 3; start++) {
        worker.start();
        await("the older directory is refused")
            .until(() -> worker.reasonToStop().isPresent() && !worker.isRunning());
        assertThat(worker.reasonToStop().orElseThrow()).contains("DELETE /clear");
      }
      assertThat(cluster.master().send("DELETE", "/clear").status()).isEqualTo(200);
      worker.start();
      awaitReady(cluster);

      for (int i = 0; i < KEYS; i++) {
        int owner =
            cluster
                .master()
                .send("GET", "/explain/" + i)
                .json()
                .path("owner")
                .path("index")
                .asInt();
        assertThat(cluster.worker(1).send("GET", "/kv/" + i).text())
            .isEqualTo(owner == 0 ? "before" : "after");
      }
      assertThat(cluster.worker(0).send("PUT", "/kv/0", "again").status()).isEqualTo(200);
    }
  }

  private static void putAll(DevCluster cluster, String value) {
    for (int i = 0; i < KEYS; i++) {
      assertThat(cluster.worker(1).send("PUT", "/kv/" + i, value).status()).isBetween(200, 201);
    }
  }

  private static void awaitReady(DevCluster cluster) {
    for (DevNode node : cluster.nodes()) {
      await(node.url() + " is ready").until(() -> node.send("GET", "/ready").status() == 200);
    }
  }
}
