package io.kittenfs.e2e.cluster;

import static io.kittenfs.e2e.dev.CopiesOnWorkers.TAKE_PART;
import static io.kittenfs.e2e.dev.CopiesOnWorkers.roles;
import static io.kittenfs.e2e.dev.CopiesOnWorkers.store;
import static org.assertj.core.api.Assertions.assertThat;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Another worker replaces a lost member, with Ratis. {@code ReplacementTest} simulates more cases.
 */
@Tag("full")
class ReplacedMembersTest {
  private static final String LARGE = "l".repeat(100_000);

  @TempDir private Path directory;

  private static void put(DevNode node, String key, String value) {
    await().until(() -> node.send("PUT", "/kv/" + key, value).status() < 300);
  }

  private static void fill(DevNode node) {
    store(node, "small");
    for (int i = 0; i < 6; i++) {
      put(node, "large" + i, i + LARGE);
    }
  }

  private static void assertFilled(DevNode node) {
    for (int i = 0; i < 20; i++) {
      assertStored(node, "key" + i, "small");
    }
    for (int i = 0; i < 6; i++) {
      assertStored(node, "large" + i, i + LARGE);
    }
  }

  private static void assertStored(DevNode node, String key, String value) {
    // Compared as a whole, so that a failure does not print a large value.
    await()
        .untilAsserted(
            () ->
                assertThat(node.send("GET", "/kv/" + key).text().equals(value))
                    .as("the value of " + key)
                    .isTrue());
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
    } catch (IOException none) {
      return 0;
    }
  }

  @Test
  void oneThatStaysAwayIsReplacedAndGivesItsCopiesUpWhenItIsBack() {
    try (DevCluster cluster = DevCluster.startReplacing(directory, 3)) {
      fill(cluster.worker(1));
      cluster.addWorker();
      cluster.worker(0).stop();
      cluster.letPass(DevCluster.REPLACED_AFTER);
      await().until(() -> areMembers(cluster, Set.of(1, 2, 3)));

      cluster.worker(2).stop();
      assertFilled(cluster.worker(3));
      put(cluster.worker(3), "later", LARGE);
      cluster.worker(2).start();
      cluster.worker(0).start();

      await().until(() -> formerCopies(0) > 0);
      // It becomes a member again, as a new worker does.
      await().until(() -> TAKE_PART.containsAll(roles(cluster.worker(0))));
      assertStored(cluster.worker(0), "later", LARGE);
    }
  }
}
