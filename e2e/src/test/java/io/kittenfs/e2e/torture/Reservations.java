package io.kittenfs.e2e.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kittenfs.e2e.Node;
import io.kittenfs.e2e.cluster.Cluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Reserves indices through all masters in turn, if there are several. Workers do not know for whom,
 * so only the registry can keep that.
 */
final class Reservations implements AutoCloseable {
  private static final long PAUSE_MILLIS = 700;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Cluster cluster;
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Queue<JsonNode> acknowledged = new ConcurrentLinkedQueue<>();
  private int sent;

  Reservations(Cluster cluster) {
    this.cluster = cluster;
    Future<?> unused =
        thread.scheduleWithFixedDelay(this::reserve, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void reserve() {
    List<Node> masters = cluster.masters();
    if (masters.size() == 1) {
      return;
    }
    sent++;
    try {
      HttpResponse<String> answer =
          masters
              .get(sent % masters.size())
              .send("POST", "/add_worker?url=http://reserved-" + sent + ":1");
      if (answer.statusCode() == 200) {
        acknowledged.add(JSON.readTree(answer.body()));
      }
    } catch (IOException | UncheckedIOException e) {
      // That master is down.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Checks that each acknowledged index is still reserved for its address. */
  void check() {
    close();
    List<JsonNode> expected = List.copyOf(acknowledged);
    if (cluster.masters().size() > 1) {
      JsonNode status =
          await("a master acts")
              .until(
                  () -> JSON.readTree(cluster.master().send("GET", "/").body()),
                  answer -> answer.path("masters").toString().contains("acting"));
      assertThat(status.path("reserved")).isNotEmpty().containsAll(expected);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
