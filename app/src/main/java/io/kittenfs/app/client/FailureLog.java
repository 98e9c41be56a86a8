package io.kittenfs.app.client;

import java.io.PrintWriter;
import picocli.CommandLine.ExitCode;

/** Names the files and keys that fail while a command goes on with the others. Thread-safe. */
public final class FailureLog {
  private final PrintWriter messages;
  private long count;
  private int exitCode = ExitCode.OK;

  public FailureLog(PrintWriter messages) {
    this.messages = messages;
  }

  /** Reports something that is left out, and why. */
  public void add(String name, String why) {
    add(name, new CommandFailure(why));
  }

  public synchronized void add(String name, Throwable failure) {
    CommandFailure refusal = CommandFailure.of(failure);
    count++;
    if (exitCode == ExitCode.OK || refusal.exitCode() == CommandFailure.UNKNOWN) {
      exitCode = refusal.exitCode();
    }
    String line =
        refusal.getMessage().startsWith(name + ": ")
            ? refusal.getMessage()
            : name + ": " + refusal.getMessage();
    messages.println(ClientCommand.printable(line));
  }

  public synchronized long count() {
    return count;
  }

  /** That of the first failure, unless the outcome of another is unknown. */
  public synchronized int exitCode() {
    return exitCode;
  }
}
