package io.kittenfs.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The timeouts of Ratis do not pile up in memory after the wall clock has gone back. */
class TimersAfterClockJumpIT {
  private static final Path FAKETIME = Path.of("/usr/bin/faketime");
  private static final String OFFSET_FILE = "FAKETIME_TIMESTAMP_FILE";

  @ParameterizedTest
  @ValueSource(strings = {"-3d", "-3d +0", "+400d +0"})
  void allTimeoutsEnd(String offsets, @TempDir Path directory)
      throws IOException, InterruptedException {
    assumeTrue(Files.isExecutable(FAKETIME), "needs faketime");
    Path output = directory.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(
                FAKETIME.toString(),
                "-m",
                "-f",
                "+0",
                // The library reads the file only without this variable.
                "env",
                "-u",
                "FAKETIME",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                JumpingClock.class.getName(),
                offsets)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder
        .environment()
        .putAll(
            Map.of(
                OFFSET_FILE,
                Files.writeString(directory.resolve("offset"), "+0").toString(),
                "FAKETIME_CACHE_DURATION",
                "1",
                "FAKETIME_DONT_FAKE_MONOTONIC",
                "1",
                "FAKETIME_FORCE_MONOTONIC_FIX",
                "0"));

    int exitCode = builder.start().waitFor();

    assertThat(exitCode).as(Files.readString(output)).isZero();
  }

  /** Gives its own clock each of the offsets in turn, while timeouts are pending. */
  static final class JumpingClock {
    private JumpingClock() {}

    public static void main(String[] args) throws IOException, ClassNotFoundException {
      Class.forName(RatisNode.class.getName());
      for (String offset : List.of(args[0].split(" ", -1))) {
        startTimeouts();
        long before = System.currentTimeMillis();
        Files.writeString(Path.of(System.getenv(OFFSET_FILE)), offset);
        await().until(() -> Math.abs(System.currentTimeMillis() - before) > 3_600_000);
        startTimeouts();
      }
      await().until(TimeoutExecutor.getInstance()::getTaskCount, count -> count == 0);
    }

    private static void startTimeouts() {
      for (int i = 0; i < TimeoutExecutor.MAXIMUM_POOL_SIZE; i++) {
        TimeoutExecutor.getInstance()
            .<RuntimeException>onTimeout(
                TimeDuration.valueOf(3, TimeUnit.SECONDS), () -> {}, failure -> {});
      }
    }
  }
}
