package io.kittenfs.commands;

import io.kittenfs.client.internal.RequestFailure;
import io.kittenfs.wire.FolderTotals;
import io.kittenfs.wire.WireJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/**
 * Reads the answer to a request that changes many keys. Its last line has the totals, or the
 * problem.
 */
public final class ProgressLines {
  private record Problem(int status, String detail) {}

  private ProgressLines() {}

  /** Reads and closes an answer. */
  static FolderTotals totals(InputStream answer) throws CommandFailure {
    byte[] last = {};
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(answer, StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        last = line.getBytes(StandardCharsets.UTF_8);
      }
      FolderTotals totals = WireJson.read(last, FolderTotals.class);
      if (totals.deleted() != null || totals.restored() != null || totals.newlyLocked() != null) {
        return totals;
      }
    } catch (IOException e) {
      // Fall through: the last line that has arrived may describe the error.
    }
    throw failure(last);
  }

  private static CommandFailure failure(byte[] lastLine) {
    Problem problem;
    try {
      problem = WireJson.read(lastLine, Problem.class);
    } catch (IOException e) {
      return incompleteAnswerFailure();
    }
    return failure(problem.status(), String.valueOf(problem.detail()));
  }

  public static CommandFailure incompleteAnswerFailure() {
    return new CommandFailure(
        "The answer broke off. Repeat the command for the remaining objects.",
        CommandFailure.OUTCOME_UNKNOWN);
  }

  /** The failure that the body of an answer reports, after the HTTP status was sent. */
  public static CommandFailure failure(int status, String detail) {
    return CommandFailure.of(
        RequestFailure.ofStatus(RequestFailure.Kind.REFUSED, detail, status, true));
  }
}
