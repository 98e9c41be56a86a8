package io.kittenfs.browser.drawn;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multiset;
import java.util.ArrayList;
import java.util.List;

/** Notes the steps of a sequence for the report of a failure, and counts what has happened. */
final class Journal {
  /** The sentences that tell the kinds of questions apart. */
  private static final ImmutableList<String> QUESTIONS =
      ImmutableList.of(
          "will be replaced",
          "will be merged",
          "will be public",
          "Will be public",
          "will no longer be public",
          "will no longer work",
          "will stay on the old name",
          "will get the lock",
          "will get the settings",
          "will be removed for good",
          "will remain",
          "exists already, with other content",
          "Undo brings back only the objects",
          "stays with its settings",
          "You can undo it",
          "keeps them as old versions",
          "becomes as it was",
          "past is unknown",
          "cannot be undone",
          "Who can read",
          "Delete it after",
          "Legal hold",
          "Nobody can end that early",
          "That is final");

  private final List<String> lines = new ArrayList<>();
  private final Multiset<String> counts;

  Journal(Multiset<String> counts) {
    this.counts = counts;
  }

  void note(String line) {
    lines.add(line);
  }

  /** Notes an event, and counts it. */
  void event(String name, Object detail) {
    counts.add(name);
    note("  " + name + ": " + detail.toString().strip().replaceAll("\\s*\\R\\s*", " | "));
  }

  void count(String name) {
    counts.add(name);
  }

  void question(String text) {
    event("question", text);
    QUESTIONS.stream().filter(text::contains).forEach(words -> counts.add("question: " + words));
  }

  @Override
  public String toString() {
    return String.join("\n", lines);
  }
}
