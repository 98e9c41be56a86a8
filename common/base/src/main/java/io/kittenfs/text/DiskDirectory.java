package io.kittenfs.text;

import java.util.regex.Pattern;

/** The directory of a disk, as messages show it. */
public final class DiskDirectory {
  /** An absolute path, up to the punctuation after it. What follows a method of HTTP is a route. */
  private static final Pattern PATH =
      Pattern.compile(
          "(?<![^\\s(\"'`=])(?<!(GET|PUT|POST|DELETE) )(/|[A-Za-z]:\\\\|\\\\\\\\)\\S*[^\\s.,:;)\"'`]");

  private DiskDirectory() {}

  /** A message about the store, for a reader who may not learn where the server keeps its files. */
  public static String hiddenIn(String message) {
    return PATH.matcher(message).replaceAll("(path hidden)");
  }

  /**
   * The directory that the user has named for a disk. The server keeps the data in its folder
   * {@code worker}.
   *
   * @param dataDirectory a path on the disk's machine, which may run another operating system
   */
  public static String of(String dataDirectory) {
    return dataDirectory.replaceFirst("(?<=[^:])[/\\\\]worker$", "");
  }
}
