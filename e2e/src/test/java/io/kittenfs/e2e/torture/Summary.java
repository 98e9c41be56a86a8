package io.kittenfs.e2e.torture;

import io.kittenfs.simulation.history.Answer;
import java.util.Locale;
import java.util.stream.Collectors;

/** Prints the progress and the result of a run. Not thread-safe. */
final class Summary {
  private static final String BEGIN_ANEW = "\r\u001b[K";

  private final boolean terminal;
  private int rounds;
  private int wrongRounds;
  private long requests;
  private long faults;

  /**
   * @param terminal whether the output can overwrite a line
   */
  Summary(boolean terminal) {
    this.terminal = terminal;
  }

  /** Whether a round had no errors. */
  static boolean hasPassed(RoundResult round) {
    return round.violations().isEmpty() && round.problems().isEmpty();
  }

  /** Whether no round had errors. */
  boolean hasPassed() {
    return wrongRounds == 0;
  }

  /** Shows the current step, if the output is a terminal. */
  void progress(long seed, String what) {
    if (terminal) {
      System.out.print(BEGIN_ANEW + "seed " + seed + ": " + what);
      System.out.flush();
    }
  }

  /** Prints the result of a round, and the factor of its {@link Slowdown}. */
  void add(RoundResult round, double slowdown) {
    rounds++;
    requests += round.operations().size();
    faults += round.incidents().size();
    wrongRounds += hasPassed(round) ? 0 : 1;
    long unknown =
        round.operations().stream().filter(it -> it.answer() instanceof Answer.Unknown).count();
    System.out.printf(
        Locale.ROOT,
        "%sseed %d, %s: %,d requests, %,d of them unanswered, %d faults, slowdown %.1f: %s%n",
        terminal ? BEGIN_ANEW : "",
        round.seed(),
        round.copies() == 1 ? "1 copy" : round.copies() + " copies",
        round.operations().size(),
        unknown,
        round.incidents().size(),
        slowdown,
        hasPassed(round) ? "no errors" : "ERRORS");
    round.violations().forEach(it -> System.out.println("  " + firstLines(it.toString())));
    round.problems().forEach(it -> System.out.println("  " + firstLines(it)));
  }

  private static String firstLines(String text) {
    return text.lines()
        .takeWhile(line -> !line.startsWith("  at "))
        .limit(12)
        .collect(Collectors.joining("\n  "));
  }

  /** Summarizes the run in one line. */
  String verdict() {
    return String.format(
        Locale.ROOT,
        "%s, %,d requests, %,d faults: %s",
        rounds == 1 ? "1 round" : rounds + " rounds",
        requests,
        faults,
        hasPassed() ? "no errors." : "ERRORS in " + wrongRounds + " of the rounds.");
  }
}
