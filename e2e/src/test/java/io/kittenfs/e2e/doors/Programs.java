package io.kittenfs.e2e.doors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import io.kittenfs.e2e.EndedProcess;
import java.io.IOException;
import java.time.Duration;

/** Runs installed programs. */
public final class Programs {
  /** Bash does not end a script when a command after {@code !} succeeds. */
  private static final String FAILS = "fails() { if \"$@\"; then return 1; fi; }\n";

  private static final String NAME_FAILED_COMMAND = "trap 'echo \"failed: $BASH_COMMAND\"' ERR\n";

  private Programs() {}

  /**
   * Runs commands of bash, which must all succeed, but for those after {@code fails}. Skips the
   * test if a program is missing.
   *
   * @param programs their names, separated by spaces
   */
  public static void run(String programs, String commands)
      throws IOException, InterruptedException {
    run(programs, commands, EndedProcess.TIMEOUT);
  }

  /** The same with another limit of time. */
  public static void run(String programs, String commands, Duration timeout)
      throws IOException, InterruptedException {
    for (String program : Splitter.on(' ').split(programs)) {
      assumeTrue(
          bash("command -v " + program, timeout).exitCode() == 0, program + " is not installed");
    }
    EndedProcess ended = bash(FAILS + NAME_FAILED_COMMAND + commands, timeout);
    assertThat(ended.exitCode()).as(ended.output()).isZero();
  }

  private static EndedProcess bash(String commands, Duration timeout)
      throws IOException, InterruptedException {
    return EndedProcess.of(new ProcessBuilder("bash", "-euo", "pipefail", "-c", commands), timeout);
  }
}
