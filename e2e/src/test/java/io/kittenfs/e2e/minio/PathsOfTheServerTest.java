package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSetMultimap;
import io.kittenfs.api.ClusterProblem;
import io.kittenfs.master.health.ProblemList;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.cluster.ProblemType;
import io.kittenfs.wire.cluster.DiskFault;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A token for some buckets does not learn where the server keeps its files. */
class PathsOfTheServerTest {
  @Test
  void noRouteShowsTheDirectory(@TempDir Path directory) {
    try (SmallStore store = new SmallStore(directory, Map.of())) {
      String name = directory.getFileName().toString();
      String all = store.addUser("all", Map.of("rights", List.of("read")));
      String one =
          store.addUser("one", Map.of("rights", List.of("read"), "prefixes", List.of("box/")));
      await().until(() -> store.master().send("GET", "/workers", all).text().contains(name));

      assertThat(
              List.of(
                  "/",
                  "/map",
                  "/stats",
                  "/metrics",
                  "/workers",
                  "/workers/0",
                  "/workers/0/stats",
                  "/groups",
                  "/events",
                  "/problems?warnings=true",
                  "/history",
                  "/rebalance"))
          .allSatisfy(route -> {
            assertThat(store.master().send("GET", route, one).status()).isEqualTo(200);
            assertThat(List.of(store.master(), store.worker()))
                .noneMatch(node -> node.send("GET", route, one).text().contains(name));
          });
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/mnt/disk-2", "C:\\data\\disk-2", "\\\\nas\\disk-2"})
  void aProblemKeepsAllButItsPaths(String path) {
    String text =
        new DiskFault(1, path, DiskFault.Cause.FULL, "See " + path + "/log.", false).text();
    ProblemList list =
        new ProblemList(
            ImmutableList.of(
                new FoundProblem(
                    ProblemType.DISK_FULL,
                    "1",
                    text,
                    "Send POST /rebalance to http://a/, or run `ls " + path + "`.")),
            ImmutableSetMultimap.of());

    assertThat(list.visibleTo(any -> true)).isEqualTo(list);
    assertThat(list.visibleTo("box/"::equals).faults())
        .containsExactly(
            new ClusterProblem(
                "disk-full",
                "The disk (path hidden) (number 1) has no space left. See (path hidden).",
                "Send POST /rebalance to http://a/, or run `ls (path hidden)`.",
                false,
                false));
  }
}
