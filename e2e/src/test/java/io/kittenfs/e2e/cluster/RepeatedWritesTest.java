package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.e2e.dev.DevCluster;
import io.kittenfs.e2e.dev.DevNode;
import io.kittenfs.fixture.Effort;
import io.kittenfs.http.Reply;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients count with conditional writes. They repeat some of them at random, and all whose outcome
 * is unknown: each counts once, also when other members take over the lead.
 */
@Tag("full")
class RepeatedWritesTest {
  private static final int CLIENTS = 6;
  private static final int COUNTERS = 4;
  private static final int WRITES = Effort.times(20);
  private static final int RESTARTS = 2;

  @TempDir private Path directory;

  /** Counts up one by one; returns how often that succeeded. */
  private record Client(DevCluster cluster, int number, Random random) {
    int count() {
      int counted = 0;
      for (int write = 0; write < WRITES; write++) {
        String path = "/kv/counter" + random.nextInt(COUNTERS);
        Reply now = ask("GET", path, "");
        boolean isNew = now.status() == 404;
        String next = Integer.toString(isNew ? 1 : Integer.parseInt(now.text()) + 1);
        String condition = isNew ? "If-None-Match: *" : "If-Match: " + now.header("ETag");
        String name = "Idempotency-Key: " + number + "-" + write;
        Reply first = ask("PUT", path, next, condition, name);
        if (first.status() != 412) {
          assertThat(first.status()).as(first.text()).isIn(200, 201);
          counted++;
          for (int again = random.nextInt(3); again > 0; again--) {
            assertThat(ask("PUT", path, next, condition, name).text()).isEqualTo(first.text());
          }
        }
      }
      return counted;
    }

    /** Asks any node until one has a definite answer. */
    private Reply ask(String method, String path, String body, String... headers) {
      while (true) {
        DevNode node = cluster.nodes().get(random.nextInt(cluster.nodes().size()));
        try {
          Reply reply =
              method.equals("GET")
                  ? node.client().send(method, path)
                  : node.client().sendText(method, path, body, headers);
          if (reply.status() < 500) {
            return reply;
          }
        } catch (UncheckedIOException noAnswer) {
          // It may have been stored.
        }
      }
    }
  }

  @Test
  void eachCountsOnce() throws Exception {
    try (DevCluster cluster = DevCluster.startWithThreeCopies(directory, 3)) {
      ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
      List<Future<Integer>> clients = new ArrayList<>();
      for (int client = 0; client < CLIENTS; client++) {
        Random random = new Random(Effort.seed() * CLIENTS + client);
        clients.add(threads.submit(new Client(cluster, client, random)::count));
      }
      for (int restart = 0; restart < RESTARTS; restart++) {
        cluster.worker(restart).restart();
      }
      int counted = 0;
      for (Future<Integer> client : clients) {
        counted += client.get();
      }
      threads.shutdown();
      int found = 0;
      for (int counter = 0; counter < COUNTERS; counter++) {
        found += Integer.parseInt(cluster.master().send("GET", "/kv/counter" + counter).text());
      }
      assertThat(found).isEqualTo(counted).isPositive();
    }
  }
}
