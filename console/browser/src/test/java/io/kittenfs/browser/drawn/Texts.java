package io.kittenfs.browser.drawn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the counts and names in the texts of the console. */
final class Texts {
  private Texts() {}

  /** The sum of the numbers that stand for {@code #} in a phrase, wherever a text has it. */
  static int count(String text, String phrase) {
    return Pattern.compile(phrase.replace("#", "(\\d[\\d,]*)"))
        .matcher(text)
        .results()
        .mapToInt(match -> number(match.group(1)))
        .sum();
  }

  /** The names below a heading such as {@code Come back: 2}. A long list ends with an ellipsis. */
  static List<String> listed(String text, String heading) {
    return text.lines()
        .dropWhile(line -> !line.startsWith(heading + ": "))
        .skip(1)
        .limit(count(text, heading + ": #"))
        .takeWhile(line -> !line.isBlank() && !line.contains(": "))
        .toList();
  }

  /**
   * Checks the sentences that name one key and count the others, such as "a and 2 other objects
   * will be replaced". After a change by others, fewer keys may be affected, but never more.
   *
   * @param phrase has {@code @} in the place of the keys
   */
  static void assertNames(Outcome outcome, String phrase, Collection<String> keys) {
    List<MatchResult> sentences =
        Pattern.compile(phrase.replace("@", "(\\S+)(?: and (\\d[\\d,]*) other objects?)?"))
            .matcher(outcome.asked())
            .results()
            .toList();
    int said =
        sentences.stream().mapToInt(it -> it.group(2) == null ? 1 : 1 + number(it.group(2))).sum();
    assertThat(keys).as("the question must say: " + phrase).hasSizeLessThanOrEqualTo(said);
    if (!outcome.isDisturbed()) {
      assertThat(keys).as("the question says: " + phrase).hasSize(said);
      sentences.forEach(it -> assertThat(keys).as(phrase).contains(it.group(1)));
    }
  }

  private static int number(String digits) {
    return Integer.parseInt(digits.replace(",", ""));
  }
}
