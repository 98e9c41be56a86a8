package io.kittenfs.e2e.cluster;

import static io.kittenfs.e2e.dev.CopiesOnWorkers.TAKE_PART;
import static io.kittenfs.e2e.dev.CopiesOnWorkers.assertStored;
import static io.kittenfs.e2e.dev.CopiesOnWorkers.put;
import static io.kittenfs.e2e.dev.CopiesOnWorkers.roles;
import static io.kittenfs.e2e.dev.CopiesOnWorkers.store;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.e2e.dev.DevCluster;
import io.kittenfs.e2e.dev.DevNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Another worker replaces a lost member, with Ratis. {@code ReplacementIT} simulates more cases.
 */
class ReplacedMembersIT {
  private static final String LARGE = "l".repeat(100_000);

  @TempDir private Path directory;

  private static void fill(DevCluster cluster, DevNode node) {
    store(cluster, node, "small");
    for (int i = 0; i < 6; i++) {
      put(cluster, node, "large" + i, i + LARGE);
    }
  }

  private static void assertFilled(DevCluster cluster, DevNode node) {
    for (int i = 0; i < 20; i++) {
      assertStored(cluster, node, "key" + i, "small");
    }
    for (int i = 0; i < 6; i++) {
      assertStored(cluster, node, "large" + i, i + LARGE);
    }
  }

  /** Whether each group has exactly these members. */
  private static boolean areMembers(DevCluster cluster, Set<Integer> workers) {
    JsonNode groups = cluster.master().send("GET", "/groups").json();
    for (JsonNode group : groups) {
      Set<Integer> members = new TreeSet<>();
      group.get("members").forEach(copy -> members.add(copy.get("worker").asInt()));
      if (!members.equals(workers)) {
        return false;
      }
    }
    return !groups.isEmpty();
  }

  private long formerCopies(int worker) {
    try (Stream<Path> former =
        Files.list(directory.resolve("worker-" + worker).resolve("former-copies"))) {
      return former.count();
    } catch (IOException e) {
      return 0;
    }
  }

  @Test
  void oneThatStaysAwayIsReplacedAndGivesItsCopiesUpWhenItIsBack() {
    try (DevCluster cluster = DevCluster.startReplacing(directory, 3)) {
      fill(cluster, cluster.worker(1));
      cluster.addWorker();
      cluster.worker(0).stop();
      cluster.letPass(DevCluster.REPLACED_AFTER);
      await().until(() -> areMembers(cluster, Set.of(1, 2, 3)));

      cluster.worker(2).stop();
      assertFilled(cluster, cluster.worker(3));
      put(cluster, cluster.worker(3), "later", LARGE);
      cluster.worker(2).start();
      cluster.worker(0).start();

      await().until(() -> formerCopies(0) > 0);
      // It becomes a member again, as a new worker does.
      await().until(() -> TAKE_PART.containsAll(roles(cluster.worker(0))));
      assertStored(cluster, cluster.worker(0), "later", LARGE);
    }
  }
}
