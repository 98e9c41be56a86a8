package io.kittenfs.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shares out the files and connections that a process may have open. A quarter is reserved for the
 * stores, because a store that cannot open its log refuses all writes.
 *
 * @param limit empty where it is unknown, or there is none
 */
public record OpenFiles(OptionalInt limit) {
  private static final Path PROCESS_LIMITS_FILE = Path.of("/proc/self/limits");
  private static final Pattern SOFT_LIMIT_PATTERN =
      Pattern.compile("Max open files +([0-9]{1,9}) ");

  /** The limit of this process; known on Linux only. */
  public static OpenFiles read() {
    try {
      Matcher soft = SOFT_LIMIT_PATTERN.matcher(Files.readString(PROCESS_LIMITS_FILE));
      return new OpenFiles(
          soft.find() ? OptionalInt.of(Integer.parseInt(soft.group(1))) : OptionalInt.empty());
    } catch (IOException e) {
      // Only Linux has this.
      return new OpenFiles(OptionalInt.empty());
    }
  }

  /** The most connections that the server accepts; empty without a limit. */
  public OptionalInt maxConnections() {
    return limit.isPresent() ? OptionalInt.of(limit.getAsInt() / 4 * 3) : OptionalInt.empty();
  }

  /**
   * The number of files that one database may keep open, assuming that the worker is in three
   * groups; 0 if the process has no limit.
   */
  public int maxFilesPerDatabase() {
    return limit.orElse(0) / 4 / 3;
  }
}
