package io.kittenfs.commands;

import java.io.PrintWriter;
import java.util.function.Consumer;
import picocli.CommandLine.ExitCode;

/**
 * Prints and counts the files and keys that fail while a command continues with the others.
 * Thread-safe.
 */
public final class FailureLog {
  private final Consumer<String> messages;
  private long count;
  private int exitCode = ExitCode.OK;

  /** Null while the run goes on. */
  private volatile String reasonToStop;

  public FailureLog(PrintWriter messages) {
    this((Consumer<String>) messages::println);
  }

  /** A log that passes each line on. */
  public FailureLog(Consumer<String> messages) {
    this.messages = messages;
  }

  /** Reports something that is left out, and why. */
  public void add(String subject, String why) {
    add(subject, new CommandFailure(why));
  }

  public synchronized void add(String subject, Throwable failure) {
    CommandFailure refusal = CommandFailure.of(failure);
    count++;
    if (exitCode == ExitCode.OK || refusal.exitCode() == CommandFailure.OUTCOME_UNKNOWN) {
      exitCode = refusal.exitCode();
    }
    String line =
        refusal.getMessage().startsWith(subject + ": ")
            ? refusal.getMessage()
            : subject + ": " + refusal.getMessage();
    messages.accept(ClientCommand.printable(line));
  }

  /**
   * Reports the failure of one task of a parallel run, and stops the run if all other keys would
   * fail, too. A task must report an {@link Error} as well, or its key would be missing unnoticed.
   */
  public synchronized void addFromTask(String subject, Throwable failure) {
    CommandFailure refusal = CommandFailure.of(failure);
    add(
        subject,
        refusal.getMessage().equals(reasonToStop)
            ? new CommandFailure("failed for the same reason.", refusal.exitCode())
            : refusal);
    if (refusal.concernsAllKeys()) {
      reasonToStop = refusal.getMessage();
    }
  }

  /** Stops the run, because all further keys would fail, too. */
  public void stop() {
    reasonToStop = "";
  }

  /** Whether the run must begin no further task. */
  public boolean isStopped() {
    return reasonToStop != null;
  }

  public synchronized long count() {
    return count;
  }

  /**
   * The exit code for the command: that of the first failure, or the code for an unknown outcome if
   * any failure has it. 0 if nothing has failed.
   */
  public synchronized int exitCode() {
    return exitCode;
  }
}
