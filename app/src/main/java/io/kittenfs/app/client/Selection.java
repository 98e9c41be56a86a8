package io.kittenfs.app.client;

import com.google.common.base.CharMatcher;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags of all commands that touch many keys. A picocli mixin. */
public final class Selection {
  private static final Pattern GLOB_PART = Pattern.compile("\\*\\*+/?|\\*|\\?|[^*?]+");

  @Option(names = "--dry-run", description = "Print what would be done, and change nothing.")
  private boolean isDryRun;

  @Option(
      names = "--exclude",
      paramLabel = "PATTERN",
      converter = Glob.class,
      description =
          "Leave out files and folders with such a name, as in '*.tmp'. A pattern with a slash"
              + " inside begins at the top of the folder; ** also matches slashes. Repeat it for"
              + " several.")
  private List<Pattern> excluded = List.of();

  public boolean isDryRun() {
    return isDryRun;
  }

  /** Whether keys must be listed, because a request for a whole folder only counts them. */
  boolean needsNames() {
    return isDryRun || excludesAny();
  }

  /** Whether {@code --exclude} was given. */
  public boolean excludesAny() {
    return !excluded.isEmpty();
  }

  /**
   * Whether a key or file is left out.
   *
   * @param name relative to the folder that the user has named, with slashes
   */
  public boolean excludes(String name) {
    return excluded.stream().anyMatch(pattern -> pattern.matcher(name).find());
  }

  /** The same for a whole key. One that the user has named itself is matched by its last part. */
  public boolean excludes(String key, String named) {
    String folder = RemoteKeys.folder(named);
    return excludes(
        key.substring(key.startsWith(folder) ? folder.length() : key.lastIndexOf('/') + 1));
  }

  /** Prints the line of a dry run, such as "would copy cat.jpg". */
  public static void would(ClientCommand command, String verb, String name) {
    command.out().println("would " + verb + " " + ClientCommand.printable(name));
  }

  /** The patterns, as text that is equal for equal lists. */
  public List<String> patterns() {
    return excluded.stream().map(Pattern::pattern).sorted().distinct().toList();
  }

  /** Reads a pattern as git reads a line of .gitignore, but without negation and ranges. */
  static final class Glob implements ITypeConverter<Pattern> {
    @Override
    public Pattern convert(String text) {
      String glob = CharMatcher.is('/').trimFrom(text.replaceFirst("^\\./", "/"));
      if (glob.isEmpty()) {
        throw new TypeConversionException("the pattern is empty");
      }
      StringBuilder regex =
          new StringBuilder(
              CharMatcher.is('/').trimTrailingFrom(text).contains("/") ? "^" : "(?:^|/)");
      GLOB_PART.matcher(glob).results().forEach(part -> regex.append(regexOf(part.group())));
      return Pattern.compile(regex + (text.endsWith("/") ? "/" : "(?:/|\\z)"), Pattern.DOTALL);
    }

    private static String regexOf(String part) {
      if (part.startsWith("**")) {
        return part.endsWith("/") ? "(?:.*/)?" : ".*";
      }
      return switch (part) {
        case "*" -> "[^/]*";
        case "?" -> "[^/]";
        default -> Pattern.quote(part);
      };
    }
  }
}
