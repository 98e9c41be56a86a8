package io.kittenfs.e2e.torture;

import io.kittenfs.simulation.history.Answer;
import io.kittenfs.simulation.history.Operation;
import java.util.Locale;

/** The outcome of a request, as far as its client knows. */
enum Outcome {
  /** The response reports what was done or what is there: 2xx, 404 or 412. */
  ANSWERED("answered"),
  /** The request had no effect, and the client knows it. */
  REFUSED("refused, nothing done"),
  /** It is unknown whether the request had an effect. */
  UNANSWERED("outcome unknown");

  private final String words;

  Outcome(String words) {
    this.words = words;
  }

  static Outcome of(Operation operation) {
    if (operation.answer() instanceof Answer.NothingDone) {
      return REFUSED;
    }
    return operation.answer() instanceof Answer.Unknown ? UNANSWERED : ANSWERED;
  }

  /** The human-readable name. */
  String words() {
    return words;
  }

  /** The CSS class with the color of this outcome. */
  String style() {
    return name().toLowerCase(Locale.ROOT);
  }
}
