package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ascii;
import io.kittenfs.e2e.AppJar;
import io.kittenfs.e2e.EndedProcess;
import io.kittenfs.e2e.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No command holds a whole list: each works in a heap that has no room for one. */
class LongListsIT {

  private static final int KEYS = 20_000;

  /** Together they have 20 MB. */
  private static final String NAME = ("n".repeat(199) + "/").repeat(5);

  @TempDir private Path directory;

  @Test
  void copyMoveRemoveAndUndo() throws Exception {
    try (Cluster cluster = Cluster.start(directory, 1, Cluster.NOBODY_DIES);
        KeyClient client = new KeyClient(KeyRoutes.CLUSTER)) {
      Node node = cluster.master();
      for (int first = 0; first < KEYS; first += 1_000) {
        client.batch(
            node.url(""),
            IntStream.range(first, first + 1_000)
                .mapToObj(i -> Map.of("put", "big/" + NAME + i, "value", ""))
                .toList());
      }
      Path two = Files.createDirectory(directory.resolve("two"));
      Files.writeString(two.resolve("a.txt"), "a");
      Files.writeString(two.resolve("z.txt"), "z");

      assertThat(run(node, "cp", two.toString(), "kv:big/")).contains("2 copied");
      assertThat(run(node, "cp", "--dry-run", "kv:big/", "copy").lines()).hasSize(KEYS + 2);
      assertThat(run(node, "mv", "--dry-run", "kv:big/", "kv:moved/").lines()).hasSize(KEYS + 2);
      assertThat(run(node, "diff", "--contents-only", "kv:big/", "kv:big/"))
          .contains("20,002 contents are equal");
      assertThat(run(node, "rm", "--yes", "--exclude=*.txt", "kv:big/")).isEmpty();
      assertThat(run(node, "undo", "--exclude=*.tmp", "kv:big/"))
          .contains("Restored 20,000 objects");
    }
  }

  private String run(Node node, String... arguments) throws IOException, InterruptedException {
    ProcessBuilder command =
        AppJar.command(Map.of("KITTEN_URL", node.url("")), arguments).directory(directory.toFile());
    command.command().add(command.command().indexOf("-jar"), "-Xmx32m");
    EndedProcess ended = EndedProcess.of(command, Duration.ofMinutes(5));
    assertThat(ended.exitCode()).as(Ascii.truncate(ended.output(), 1_000, "…")).isZero();
    return ended.output();
  }
}
