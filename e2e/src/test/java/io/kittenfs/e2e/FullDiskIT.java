package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.kittenfs.simulation.clients.Bytes;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A full disk causes only writes to be refused; they are accepted again when there is space. */
class FullDiskIT {
  private static final int MEGABYTE = 1 << 20;
  private static final int DISK_MEGABYTES = 96;
  private static final int KEYS = 100;

  @RegisterExtension private final SmallDisks disks = new SmallDisks();
  @TempDir private Path directory;
  private Path disk;

  @BeforeEach
  void mountSmallDisk() throws Exception {
    disk = disks.mount(directory.resolve("disk"), DISK_MEGABYTES);
  }

  /** The length of the keys decides which byte of a write is the first that does not fit. */
  @ParameterizedTest
  @ValueSource(ints = {10, 100, 500})
  void theLastAcknowledgedWriteBeforeTheDiskIsFullIsKept(int keyLength) throws Exception {
    String prefix = "k".repeat(keyLength);
    try (Node worker =
        NodeSetup.worker(directory, "worker")
            .data(disk.resolve("data"))
            .flags("--min-free", "32MB", "--engine", "java")
            .start()) {
      assertThat(worker.send("POST", "/worker/0").statusCode()).isEqualTo(200);
      for (int i = 0; i < KEYS; i++) {
        assertThat(worker.put(prefix + i, "value")).isEqualTo(201);
      }
      Path filler = fillByAnotherProgram();
      int deleted = 0;
      while (worker.send("DELETE", "/delete/" + prefix + deleted).statusCode() == 204
          && deleted < KEYS) {
        deleted++;
      }
      assertThat(deleted).as("deletions before the disk failed").isLessThan(KEYS);

      worker.kill();
      Files.delete(filler);
      worker.start();
      for (int i = 0; i < KEYS; i++) {
        if (i != deleted) {
          assertThat(worker.get(prefix + i).statusCode())
              .as("key %s, after %s deletions", i, deleted)
              .isEqualTo(i < deleted ? 404 : 200);
        }
      }
    }
  }

  private Path fillByAnotherProgram() {
    Path filler = disk.resolve("filler");
    assertThatIOException()
        .isThrownBy(() -> Files.write(filler, new byte[DISK_MEGABYTES * MEGABYTE]));
    return filler;
  }

  @Test
  void writesAreRefusedReadsAndDeletesGoOnAndWritesResume() throws Exception {
    try (Node worker =
        NodeSetup.worker(directory, "worker")
            .data(disk.resolve("data"))
            .flags("--min-free", "32MB")
            .start()) {
      assertThat(worker.send("POST", "/worker/0").statusCode()).isEqualTo(200);
      int stored = fill(worker);
      assertThat(stored).as("values stored before the disk was full").isBetween(10, DISK_MEGABYTES);

      fillTheRest(worker);
      for (int i = 0; i < stored; i++) {
        assertThat(worker.get("value" + i).body()).isEqualTo(Bytes.of(i, MEGABYTE));
      }
      for (int i = 0; i < stored; i += 2) {
        assertThat(worker.send("DELETE", "/delete/value" + i).statusCode()).isEqualTo(204);
      }
      await("writes resume").until(() -> worker.put("small", "one more") == 201);
      assertThat(worker.get("value1").body()).isEqualTo(Bytes.of(1, MEGABYTE));
      assertThat(worker.get("value0").statusCode()).isEqualTo(404);
      assertThat(worker.isAlive()).isTrue();
    }
  }

  /**
   * Stores small values until none fits, after the free space has become too small for a megabyte.
   */
  private static void fillTheRest(Node worker) throws InterruptedException {
    int status = 201;
    for (int i = 0; status == 201 && i < 100_000; i++) {
      status = worker.put("little" + i, Bytes.of(i, 16_000));
    }
    assertThat(status).isEqualTo(507);
  }

  /** Stores values of a megabyte until one is refused, and returns how many were stored. */
  private static int fill(Node worker) throws InterruptedException {
    for (int i = 0; ; i++) {
      int status = worker.put("value" + i, Bytes.of(i, MEGABYTE));
      if (status != 201) {
        assertThat(status).as("value %s", i).isEqualTo(507);
        return i;
      }
    }
  }
}
