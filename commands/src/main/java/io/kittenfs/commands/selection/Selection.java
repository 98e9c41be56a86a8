package io.kittenfs.commands.selection;

import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.RemoteKeys;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** The flags of all commands that touch many keys. A picocli mixin. */
public final class Selection {
  @Option(names = "--dry-run", description = "Print what would be done, and change nothing.")
  private boolean isDryRun;

  @Option(
      names = "--exclude",
      paramLabel = "PATTERN",
      converter = Glob.class,
      description =
          "Leave out files and folders that match this pattern, such as '*.tmp'; may be repeated. A pattern such as build/tmp is relative to the folder that you name. ** also matches slashes; [a-z] and {a,b} work as in shells.")
  private List<ExcludePattern> excludePatterns = List.of();

  public boolean isDryRun() {
    return isDryRun;
  }

  /**
   * Whether the command must list the keys and handle them one by one. A dry run and {@code
   * --exclude} need their names, but a single request for a whole folder only returns counts.
   */
  public boolean needsKeyListing() {
    return isDryRun || excludesAny();
  }

  /** Whether {@code --exclude} was given. */
  public boolean excludesAny() {
    return !excludePatterns.isEmpty();
  }

  /**
   * Whether a key or file is left out.
   *
   * @param name relative to the folder that the user has named, with slashes
   */
  public boolean excludes(String name) {
    return excludePatterns.stream().anyMatch(pattern -> pattern.matches(name));
  }

  /**
   * Whether a key is excluded. Patterns are matched against the key's path below the folder {@code
   * sourceKeyOrFolder}. If the user has named the key itself, they are matched against its last
   * segment.
   */
  public boolean excludes(String key, String sourceKeyOrFolder) {
    return excludes(relativeName(key, sourceKeyOrFolder));
  }

  /** The part of a key that patterns are matched against. */
  static String relativeName(String key, String sourceKeyOrFolder) {
    String folder = RemoteKeys.folder(sourceKeyOrFolder);
    return key.substring(key.startsWith(folder) ? folder.length() : key.lastIndexOf('/') + 1);
  }

  /** Prints the line of a dry run, such as "would copy cat.jpg". */
  public static void printDryRunLine(ClientCommand command, String verb, String name) {
    command.out().println("would " + verb + " " + ClientCommand.printable(name));
  }

  /** The patterns, as text that is equal for equal lists. */
  public List<String> patterns() {
    return excludePatterns.stream()
        .map(pattern -> pattern.regex().pattern())
        .sorted()
        .distinct()
        .toList();
  }

  /** The patterns of {@code --exclude}. */
  public List<ExcludePattern> excludePatterns() {
    return excludePatterns;
  }

  static final class Glob implements ITypeConverter<ExcludePattern> {
    @Override
    public ExcludePattern convert(String text) {
      return ExcludePattern.parseTyped(text);
    }
  }
}
