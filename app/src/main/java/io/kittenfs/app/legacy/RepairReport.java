package io.kittenfs.app.legacy;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.files.IoAction;
import io.kittenfs.text.WireName;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.atomic.AtomicReference;

/** Prints and counts what {@link RepairImport} finds. Thread-safe. */
final class RepairReport {
  /** What has become of a version. */
  enum Outcome implements WireName {
    RIGHT,
    REPAIRED,
    WRONG,
    /** The version may be right or wrong. */
    UNKNOWN
  }

  private final PrintWriter messages;
  private final FailureLog failures;
  private final Multiset<Outcome> outcomes = ConcurrentHashMultiset.create();
  private final AtomicReference<CommandFailure> fatalFailure = new AtomicReference<>();
  private volatile boolean hasFindingsToCheck;

  RepairReport(PrintWriter messages) {
    this.messages = messages;
    this.failures = new FailureLog(messages);
  }

  /** Counts the outcome for one version, without printing a line for it. */
  void count(Outcome outcome) {
    outcomes.add(outcome);
  }

  void add(Outcome outcome, String subject, String why) {
    count(outcome);
    print(outcome.wireName() + ": " + subject + ": " + why);
  }

  /**
   * Prints a finding that the operator must check and that concerns no single version, such as the
   * rights of a user.
   */
  void addFindingToCheck(String subject, String why) {
    hasFindingsToCheck = true;
    print("check: " + subject + ": " + why);
  }

  boolean has(Outcome outcome) {
    return outcomes.contains(outcome);
  }

  void print(String line) {
    messages.println(ClientCommand.printable(line));
  }

  /**
   * Runs a step. Its failure is printed under {@code subject}, or, if other keys would fail too,
   * kept to end the command.
   */
  void attempt(String subject, IoAction step) {
    try {
      step.run();
    } catch (IOException | RuntimeException | Error e) {
      // Catch errors, too: a version that was not compared must not count as right.
      CommandFailure failure = CommandFailure.of(e);
      if (failure.concernsAllKeys() || failure.hasStatusOf(ErrorCode.FORBIDDEN)) {
        fatalFailure.set(failure);
      } else {
        failures.add(subject, failure);
      }
    }
  }

  /**
   * Throws if an earlier step failed in a way that affects all keys, such as an unreachable store
   * or a missing permission.
   */
  void requireUsableStore() throws CommandFailure {
    CommandFailure failure = fatalFailure.get();
    if (failure != null) {
      throw failure;
    }
  }

  void requireNoFailure() throws CommandFailure {
    if (failures.count() > 0) {
      throw new CommandFailure(
          Display.count(failures.count(), "object") + " failed. Repeat this command to continue.",
          failures.exitCode());
    }
  }

  boolean isAllRight() {
    return !has(Outcome.WRONG) && !has(Outcome.UNKNOWN) && !hasFindingsToCheck;
  }

  void printSummary() {
    messages.printf(
        "Imported versions: %,d right, %,d repaired, %,d wrong, %,d unknown.%n",
        outcomes.count(Outcome.RIGHT),
        outcomes.count(Outcome.REPAIRED),
        outcomes.count(Outcome.WRONG),
        outcomes.count(Outcome.UNKNOWN));
    if (has(Outcome.REPAIRED)) {
      messages.println("Earlier backups and downloads still have the wrong bytes.");
    }
  }
}
