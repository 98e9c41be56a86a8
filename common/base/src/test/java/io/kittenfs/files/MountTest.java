package io.kittenfs.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mount of a path is the one that the kernel uses, not one that lies hidden below it. */
class MountTest {
  private static final String TABLE =
      """
      20 25 0:5 / /run rw shared:2 - tmpfs tmpfs rw
      25 1 8:1 / / rw shared:1 - ext4 /dev/sda1 rw
      30 25 0:30 / /mnt/disk rw - autofs systemd-1 rw
      31 30 0:31 / /mnt/disk rw shared:7 master:3 - btrfs /dev/sdb rw
      32 25 0:32 / /srv/old rw - xfs /dev/sdc rw
      33 25 0:33 / /srv rw - nfs4 nas:/srv rw
      34 25 0:34 / /mnt/my\\040disk rw - zfs tank/my\\040disk rw
      """;

  @ParameterizedTest
  @CsvSource({
    "/mnt/disk, btrfs, /dev/sdb",
    "/mnt/disk/store, btrfs, /dev/sdb",
    "/mnt/disk2, ext4, /dev/sda1",
    "/run/store, tmpfs, tmpfs",
    "/srv/old/store, nfs4, nas:/srv",
    "/mnt/my disk/store, zfs, tank/my disk",
    "/, ext4, /dev/sda1"
  })
  void theVisibleMountCounts(String path, String type, String source) {
    assertThat(Mount.find(TABLE, path)).contains(new Mount(type, source));
  }

  /** The model: of the mounts above a path, the one that was made last is visible. */
  @Test
  void generatedMountsInAnyOrder() {
    List<String> paths = List.of("/", "/a", "/ab", "/a/b", "/a/b/c", "/a/c");
    Random random = new Random(1);
    for (int round = 0; round < 500; round++) {
      List<String> points = new ArrayList<>(List.of("/"));
      List<String> lines = new ArrayList<>(List.of("0 0 0:0 / / rw - type0 source rw"));
      for (int id = 1; id <= 6; id++) {
        String point = paths.get(random.nextInt(paths.size()));
        lines.add(
            "%d %d 0:0 / %s rw - type%1$d source rw"
                .formatted(id, lastAbove(points, point), point));
        points.add(point);
      }
      Collections.shuffle(lines, random);
      for (String path : paths) {
        assertThat(Mount.find(String.join("\n", lines), path).map(Mount::type))
            .as("%s in %s", path, lines)
            .contains("type" + lastAbove(points, path));
      }
    }
  }

  private static int lastAbove(List<String> points, String path) {
    return IntStream.range(0, points.size())
        .filter(id -> Path.of(path).startsWith(points.get(id)))
        .max()
        .orElseThrow();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theTableOfThisMachineIsRead() {
    assertThat(Mount.of(Path.of("/proc/self")).map(Mount::type)).contains("proc");
    assertThat(Mount.of(Path.of("/no/such/directory"))).isEmpty();
  }
}
