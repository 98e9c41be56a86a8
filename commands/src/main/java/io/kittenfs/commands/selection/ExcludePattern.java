package io.kittenfs.commands.selection;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import io.kittenfs.commands.ClientCommand;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.TypeConversionException;

/**
 * A pattern of {@code --exclude}. It is read as git reads a line of .gitignore, and also takes the
 * braces of shells and rclone. The syntax of other programs is refused, because it would match
 * nothing, and the command would then copy or delete what it should spare.
 *
 * @param text as it was typed
 */
public record ExcludePattern(String text, Pattern regex) {
  private static final Pattern GLOB_PART_PATTERN =
      Pattern.compile(
          "(?s)\\*\\*+/?|\\*|\\?|\\\\.|\\[[!^]?+.[^]/]*]|\\{[^{}]*,[^{}]*}|.[^*?\\\\\\[{]*");

  private static final String BRACKETS = "(?s)\\[[!^]?+.[^]/]*]";
  private static final String BRACES = "(?s)\\{[^{}]*,[^{}]*}";
  private static final Pattern PADDED_CHOICE = Pattern.compile("[{,]\\s|[^\\\\]\\s[,}]");

  /** Regular expressions for the syntax of other programs, each with the advice for the user. */
  private static final List<Map.Entry<String, String>> FOREIGN_SYNTAX =
      List.of(
          Map.entry(
              "^(?i:kv:)|^~/|(^|/)\\.\\.(/|$)|./\\.(/|$)",
              "Write the path below the folder that the command names"),
          Map.entry(
              "^!|^[+-] ",
              "There are no rules that include names. Write only what to leave out, with a backslash before a name that begins so"),
          Map.entry(
              "^\\^|\\{\\{|\\[\\[:|[@+*?!]\\(.*\\||\\{\\w+\\.\\.\\w+}|\\{[^{}]*\\{[^{}]*,",
              "Only *, **, ?, [a-z] and {a,b} have a meaning, not regular expressions"),
          Map.entry(
              "(^|[^\\\\])(\\\\\\\\)*\\\\([^*?\\[\\]{}\\\\ !^~+'\",;|-]|$)",
              "Write folders with slashes, and no regular expression. A backslash only quotes the next symbol"),
          Map.entry("^[^{]*[^\\\\][,;| ]\\*\\.", "Repeat --exclude for each pattern"),
          Map.entry(
              "^(['\"]).*\\1$|^\\s|[^\\\\]\\s$",
              "Remove the quotes, spaces or line end around it"));

  /**
   * Reads a pattern.
   *
   * @throws TypeConversionException if it is empty or malformed, or uses the syntax of another
   *     program
   */
  public static ExcludePattern parse(String text) {
    String glob = pathOf(text);
    if (glob.isEmpty() || glob.equals(".")) {
      throw new TypeConversionException("the pattern is empty");
    }
    for (Map.Entry<String, String> foreign : FOREIGN_SYNTAX) {
      if (Pattern.compile(foreign.getKey(), Pattern.DOTALL).matcher(text).find()) {
        throw refused(text, foreign.getValue());
      }
    }
    String start = isAnchored(text) ? "^" : "(?:^|/)";
    String end = text.endsWith("/") ? "/" : "(?:/|\\z)";
    try {
      return new ExcludePattern(text, Pattern.compile(start + regexOf(glob) + end, Pattern.DOTALL));
    } catch (PatternSyntaxException e) {
      throw refused(text, "Write a range from its first letter to its last, as in [a-z]");
    }
  }

  /**
   * Reads a pattern that a user has typed. Unlike {@link #parse}, which also reads the patterns in
   * backups, it refuses a comma that may be meant to separate patterns, and a space that may be
   * meant to separate the choices in braces.
   */
  static ExcludePattern parseTyped(String text) {
    ExcludePattern pattern = parse(text);
    if (partsOf(text)
        .anyMatch(part -> part.contains(",") && !part.startsWith("\\") && !isChoice(part))) {
      throw refused(
          text,
          "For several names, repeat --exclude or write '{a,b}'. For a name with a comma, write 'a\\,b'");
    }
    if (partsOf(text)
        .anyMatch(part -> part.matches(BRACES) && PADDED_CHOICE.matcher(part).find())) {
      throw refused(
          text,
          "Write '{a,b}' without spaces. If a space is a part of the name, put a backslash before it");
    }
    return pattern;
  }

  private static Stream<String> partsOf(String glob) {
    return GLOB_PART_PATTERN.matcher(glob).results().map(MatchResult::group);
  }

  private static TypeConversionException refused(String text, String remedy) {
    return new TypeConversionException(
        ClientCommand.printable(text) + " would not match what it seems to. " + remedy + ".");
  }

  private static String pathOf(String text) {
    return CharMatcher.is('/').trimFrom(text.replaceFirst("^\\./", "/"));
  }

  private static boolean isAnchored(String text) {
    return CharMatcher.is('/')
        .trimTrailingFrom(text)
        .replaceAll("\\{[^{}]*,[^{}]*}", "")
        .contains("/");
  }

  private static String regexOf(String glob) {
    return partsOf(glob).map(ExcludePattern::regexOfPart).collect(Collectors.joining());
  }

  /** Brackets and braces also match themselves: names such as "photo[1].jpg" are common. */
  private static String regexOfPart(String part) {
    String itself = Pattern.quote(part);
    if (part.startsWith("**")) {
      return part.endsWith("/") ? "(?:.*/)?" : ".*";
    }
    if (part.matches(BRACKETS)) {
      return "(?:" + itself + "|(?!/)" + regexOfBrackets(part) + ")";
    }
    if (part.matches(BRACES)) {
      return Splitter.on(',')
          .splitToStream(part.substring(1, part.length() - 1))
          .map(ExcludePattern::regexOf)
          .collect(Collectors.joining("|", "(?:" + itself + "|", ")"));
    }
    return switch (part.charAt(0)) {
      case '*' -> "[^/]*";
      case '?' -> "[^/]";
      case '\\' -> Pattern.quote(part.substring(1));
      default -> itself;
    };
  }

  private static String regexOfBrackets(String part) {
    boolean isNegated = part.matches("(?s)\\[[!^].*");
    return part.substring(isNegated ? 2 : 1, part.length() - 1)
        .codePoints()
        .mapToObj(letter -> letter == '-' ? "-" : "\\x{%x}".formatted(letter))
        .collect(Collectors.joining("", isNegated ? "[^" : "[", "]"));
  }

  /**
   * Whether a key or file is left out.
   *
   * @param name relative to the folder that the user has named, with slashes
   */
  public boolean matches(String name) {
    return regex.matcher(name).find();
  }

  private static boolean isChoice(String part) {
    return part.matches(BRACKETS) || part.matches(BRACES);
  }

  /**
   * Whether this pattern begins at the top of the folder, instead of matching names at any depth.
   */
  public boolean isPath() {
    return isAnchored(text);
  }

  /** The names between the slashes of this pattern; none unless it is a path. */
  List<String> segments() {
    return isPath() ? Splitter.on('/').splitToList(pathOf(text)) : List.of();
  }
}
