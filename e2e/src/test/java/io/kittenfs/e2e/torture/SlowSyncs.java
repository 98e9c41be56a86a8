package io.kittenfs.e2e.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.e2e.Node;
import java.io.IOException;
import java.time.Duration;

/** Makes the disk of a process slow: strace delays each of its syncs. Not thread-safe. */
final class SlowSyncs {
  private static final String CALLS = "fsync,fdatasync,msync";

  private final Node node;
  private final Duration delay;
  private Process tracer;

  SlowSyncs(Node node, Duration delay) {
    this.node = node;
    this.delay = delay;
  }

  /** Whether strace is installed, and may attach to a process that it did not start. */
  static boolean arePossible() {
    return Commands.works("sh", "-c", "sleep 1 & exec timeout 10 strace -qq -e trace=none -p $!");
  }

  void begin() throws IOException {
    tracer =
        new ProcessBuilder(
                "strace",
                "--follow-forks",
                "--output=/dev/null",
                "--trace=" + CALLS,
                "--inject=" + CALLS + ":delay_enter=" + delay.toMillis() + "ms",
                "--attach=" + node.pid())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
  }

  void end() throws InterruptedException {
    assertThat(tracer.isAlive() || !node.isAlive()).as("strace has slowed the disk").isTrue();
    // The kernel lets the delayed calls continue.
    tracer.destroyForcibly().waitFor();
  }
}
