package io.kittenfs.e2e;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The result of a process that has ended.
 *
 * @param exitCode of the process
 * @param output everything that it wrote
 */
public record EndedProcess(int exitCode, String output) {
  /** The nightly tier turns JUnit's limit off, and has commands that move gigabytes. */
  private static final int TIMEOUT_SECONDS =
      "disabled".equals(System.getProperty("junit.jupiter.execution.timeout.mode")) ? 1_200 : 120;

  /** Runs a command until it ends, and fails if that takes too long. */
  public static EndedProcess of(List<String> command) throws IOException, InterruptedException {
    return of(new ProcessBuilder(command));
  }

  /** Runs a process until it ends, and fails if that takes too long. */
  public static EndedProcess of(ProcessBuilder builder) throws IOException, InterruptedException {
    Process process = builder.redirectErrorStream(true).start();
    Thread guard =
        new Thread(
            () -> {
              try {
                if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                  process.destroyForcibly();
                }
              } catch (InterruptedException e) {
                process.destroyForcibly();
              }
            },
            "process-guard");
    guard.start();
    String output;
    try {
      output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new IOException("No end within " + TIMEOUT_SECONDS + " s: " + builder.command(), e);
    }
    int exitCode = process.waitFor();
    guard.join();
    return new EndedProcess(exitCode, output);
  }
}
