package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.http.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** An idle store writes nothing, so that its disk can sleep; also after it has freed space. */
class IdleDiskIT {
  /** Longer than the pause of any job that looks for work. */
  private static final Duration QUIET = Duration.ofSeconds(15);

  private final int port = LeasedPorts.next();
  private final RawClient client = new RawClient(port);
  @TempDir private Path directory;

  /** With the content, because a write to a mapped file need not change its time. */
  private record FileState(Path path, FileTime modified, int content) {}

  private Set<FileState> files() throws IOException {
    Set<FileState> files = new HashSet<>();
    for (Path file : FilesBelow.list(directory)) {
      files.add(
          new FileState(
              file, Files.getLastModifiedTime(file), Arrays.hashCode(Files.readAllBytes(file))));
    }
    return files;
  }

  private long space(String part) {
    return client.send("GET", "/stats").json().path("space").path(part).asLong();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "locked files cannot be read")
  void nothingIsWrittenOnceTheSpaceIsBack() throws Exception {
    Process serve =
        AppJar.command(Map.of(), "serve", directory.resolve("data").toString(), "--port=" + port)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start();
    try {
      await().until(() -> Files.readString(directory.resolve("log")).contains("KittenFS is ready"));
      for (int i = 0; i < 100; i++) {
        assertThat(client.sendBody("PUT", "/kv/gone/" + i, new byte[50_000]).status())
            .isEqualTo(201);
      }
      assertThat(client.send("DELETE", "/kv?prefix=gone/&forever=true").status()).isEqualTo(200);
      assertThat(client.sendText("PUT", "/kv/mood", "tired").status()).isEqualTo(201);
      assertThat(client.sendText("PUT", "/kv/mood?ttl=1d", "asleep").status()).isEqualTo(200);
      await()
          .until(
              () -> space("kept") == 5 && space("reclaiming") == 0 && space("other") < 2_000_000);
      assertThat(space("values")).isEqualTo(6);

      AtomicReference<Set<FileState>> last = new AtomicReference<>();
      await("no file changes")
          .pollInterval(Duration.ofSeconds(1))
          .during(QUIET)
          .atMost(Duration.ofMinutes(2))
          .ignoreExceptions()
          .until(this::files, now -> now.equals(last.getAndSet(now)));
    } finally {
      serve.destroy();
      serve.waitFor();
    }
  }
}
