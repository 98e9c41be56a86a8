package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.e2e.dev.DevCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With one of two disks lost, a backup saves the objects of the other one, and fails. */
class BackupWithoutADiskIT {
  private static final List<String> KEYS =
      IntStream.range(0, 30).mapToObj(it -> (it % 2 == 0 ? "plain/" : "versioned/") + it).toList();

  @TempDir private Path directory;

  private String run(DevCluster cluster, int exitCode, String line) throws Exception {
    Process process =
        AppJar.command(Map.of("KITTEN_URL", cluster.master().url()), line.split(" ", -1))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(said).isEqualTo(exitCode);
    return said;
  }

  private static List<String> readable(DevCluster cluster) {
    return KEYS.stream()
        .filter(key -> cluster.master().send("GET", "/kv/" + key).text().equals("new " + key))
        .toList();
  }

  @Test
  void theSurvivorsAreSavedWithTheirVersions() throws Exception {
    List<String> survivors;
    try (DevCluster cluster = DevCluster.start(directory.resolve("damaged"), 2)) {
      cluster.awaitSpread(2);
      run(cluster, 0, "bucket create versioned --versions");
      for (String age : List.of("old ", "new ")) {
        KEYS.forEach(key -> cluster.master().send("PUT", "/kv/" + key, age + key));
      }
      run(cluster, 0, "backup before.tar");
      cluster.worker(1).stop();
      cluster.awaitDown(1);
      survivors = readable(cluster);
      assertThat(survivors).isNotEmpty().hasSizeLessThan(KEYS.size());

      assertThat(run(cluster, 1, "backup rest.tar"))
          .contains(
              "Disk 1",
              survivors.stream().filter(key -> key.startsWith("versioned/")).count()
                  + " old versions");
      run(cluster, 1, "backup --since before.tar --exclude *.tmp later.tar");
      run(cluster, 1, "backup kv:plain/ folder.tar");
      assertThat(cluster.master().send("GET", "/kv").status()).isEqualTo(503);
    }
    try (DevCluster cluster = DevCluster.start(directory.resolve("new"), 1)) {
      run(cluster, 1, "restore --check before.tar later.tar");
      assertThat(run(cluster, 1, "restore rest.tar")).contains("did not answer", "--missing");
      assertThat(readable(cluster)).isEqualTo(survivors);

      run(cluster, 0, "restore --missing before.tar");
      assertThat(readable(cluster)).isEqualTo(KEYS);
    }
  }
}
