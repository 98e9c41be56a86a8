package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Lists;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The real restic, on a repository in a directory. */
record Restic(String program, Path repository, String password) {
  /** Runs a command, which must succeed, and returns what it has printed. */
  @CanIgnoreReturnValue
  String run(String... arguments) throws IOException, InterruptedException {
    ProcessBuilder command =
        new ProcessBuilder(Lists.asList(program, "--no-cache", arguments))
            .redirectErrorStream(true);
    command.environment().put("RESTIC_REPOSITORY", repository.toString());
    command.environment().put("RESTIC_PASSWORD", password);
    Process process = command.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s %s: %s", program, List.of(arguments), output).isZero();
    return output;
  }

  /** Skips the test if this machine lacks the program. */
  void assumeInstalled() throws IOException, InterruptedException {
    assumeTrue(
        new ProcessBuilder("sh", "-c", "command -v " + program).start().waitFor() == 0,
        program + " is not installed");
  }
}
