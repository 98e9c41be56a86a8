package io.kittenfs.e2e.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.e2e.dev.DevCluster;
import io.kittenfs.e2e.dev.DevNode;
import io.kittenfs.http.Reply;
import io.kittenfs.kv.DescribedRoutes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The status, type and document of each response match {@code openapi.yaml}, for all its routes.
 */
class AnswersAreAsDescribedIT {
  private static final int REQUESTS = 3_000;

  /** Requests that remove what other requests need, in the order in which they work. */
  private static final List<String> LAST =
      List.of(
          "master POST /takeover",
          "master POST /tokens/{id}/rotate 0123456789ab",
          "master PUT /tokens/{id}/password 0123456789ab",
          "master POST /tokens/{id}/change 0123456789ab",
          "master DELETE /tokens/links/{id} 0123456789ab",
          "master DELETE /bucket-events/{name} box",
          "master PUT /kv:public?prefix=a/",
          "master GET /kv:public",
          "master DELETE /kv:public?prefix=a/",
          "worker PUT /kv:public?prefix=a/",
          "worker GET /kv:public",
          "worker DELETE /kv:public?prefix=a/",
          "master POST /kv:buckets/{name}?quota_bytes=9 box",
          "master PUT /kv:buckets/{name}/quota?quota_objects=9 box",
          "master PUT /kv:buckets/{name}/versions?versioning=enabled box",
          "master GET /kv:buckets",
          "master GET /kv:buckets/{name} box",
          "master GET /kv:buckets/{name}/due?days=1 box",
          "master DELETE /kv:buckets/{name} box",
          "worker POST /kv:buckets/{name}?quota_bytes=9 box",
          "worker PUT /kv:buckets/{name}/quota?quota_objects=9 box",
          "worker PUT /kv:buckets/{name}/versions?versioning=enabled box",
          "worker GET /kv:buckets",
          "worker GET /kv:buckets/{name} box",
          "worker GET /kv:buckets/{name}/due?days=1 box",
          "worker DELETE /kv:buckets/{name} box",
          "master POST /workers/{index}/drain 1",
          "master DELETE /workers/{index}/drain 1",
          "master PUT /replicas?n=1",
          "worker POST /clone/{index}?replace=true 1",
          "worker POST /adopt",
          "master POST /workers/{index}/adopt 1",
          "master DELETE /kv?prefix=a&exact=true&dry_run=true",
          "master DELETE /kv?prefix=a&exact=true",
          "worker DELETE /clear",
          "worker POST /close",
          "worker GET /close",
          "worker POST /worker/{index} 0",
          "master DELETE /workers/{index}?discard=true 1",
          "master DELETE /clear",
          "master POST /close",
          "master POST /");

  private final DescribedAnswers described = new DescribedAnswers();
  private final TreeSet<String> asked = new TreeSet<>();
  private final Map<String, String> faults = new TreeMap<>();

  AnswersAreAsDescribedIT() throws IOException {}

  @Test
  void onEachRoute(@TempDir Path directory) throws IOException {
    try (DevCluster cluster = DevCluster.startGuarded(directory, 2);
        Connection master = new Connection(cluster.master().port());
        Connection worker = new Connection(cluster.worker(0).port())) {
      for (int number = 0; number < REQUESTS; number++) {
        RandomRequest request = RandomRequest.good(number);
        GoodRequest began = request.began();
        boolean toMaster = began.isFor("master") && (number % 2 == 0 || !began.isFor("worker"));
        Reply reply = (toMaster ? master : worker).ask(request).get(0);
        check(toMaster ? "master" : "worker", began.method(), began.target(), reply);
      }
      LAST.forEach(line -> askLast(cluster, line.split(" ", -1)));
    }
    assertThat(faults).isEmpty();
    for (String node : List.of("master", "worker")) {
      assertThat(asked)
          .containsAll(DescribedRoutes.of(node).stream().map(it -> node + " " + it).toList());
    }
  }

  private void askLast(DevCluster cluster, String... parts) {
    DevNode node = parts[0].equals("master") ? cluster.master() : cluster.worker(0);
    String target = parts.length > 3 ? parts[2].replaceFirst("\\{\\w+}", parts[3]) : parts[2];
    check(parts[0], parts[1], parts[2], node.send(parts[1], target));
  }

  private void check(String node, String method, String target, Reply reply) {
    String path = described.pathOf(target);
    asked.add(node + " " + method + " " + path);
    described
        .faultOf(method, path, reply)
        .ifPresent(fault -> faults.putIfAbsent(node + " " + method + " " + path, fault));
  }
}
