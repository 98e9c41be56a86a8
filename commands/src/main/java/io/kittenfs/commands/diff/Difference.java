package io.kittenfs.commands.diff;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A line of the output.
 *
 * @param what such as {@code content} or {@code tag color}; see the constants
 * @param first what the first side has; null for nothing
 * @param firstVersion the id of an old version on the first side; otherwise null
 * @param problem why the item could not be compared; null if it was
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Difference(
    String name,
    String what,
    String first,
    String second,
    String firstVersion,
    String secondVersion,
    String problem) {
  /** Each side has an object, an old version, a delete marker or nothing. */
  static final String PRESENCE = "presence";

  /** The sizes are equal, but the bytes are not. */
  static final String CONTENT = "content";

  static final String UNKNOWN = "unknown";

  static Difference of(Pairs.Pair pair, String what, String first, String second) {
    return of(pair, what, first, second, null);
  }

  static Difference unknown(Pairs.Pair pair, String problem) {
    return of(pair, UNKNOWN, null, null, problem);
  }

  private static Difference of(
      Pairs.Pair pair, String what, String first, String second, String problem) {
    return new Difference(
        pair.any().name(),
        what,
        first,
        second,
        pair.isNewest() || pair.first() == null ? null : pair.first().version(),
        pair.isNewest() || pair.second() == null ? null : pair.second().version(),
        problem);
  }

  /** The human-readable form, given the names of the two sides. */
  String text(String firstSide, String secondSide) {
    String ids =
        Stream.of(firstVersion, secondVersion)
            .filter(Objects::nonNull)
            .collect(Collectors.joining(" and "));
    String subject =
        (name.isEmpty() ? "./" : name) + (ids.isEmpty() ? "" : " (version " + ids + ")");
    return subject
        + ": "
        + switch (what) {
          case UNKNOWN -> "not compared: " + problem;
          case CONTENT -> "the content differs";
          case PRESENCE ->
              second == null
                  ? first + " only in " + firstSide
                  : first == null
                      ? second + " only in " + secondSide
                      : "%s in %s, but %s in %s".formatted(first, firstSide, second, secondSide);
          default ->
              "%s is %s in %s, but %s in %s"
                  .formatted(what, shown(first), firstSide, shown(second), secondSide);
        };
  }

  private static String shown(String value) {
    return value == null ? "not set" : '"' + value + '"';
  }
}
