package io.kittenfs.commands;

import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads an argument that names a local file. Refuses empty ones, and those that look remote. */
public record LocalPath(FileSystem files) implements ITypeConverter<Path> {
  /**
   * Matches a URL, or {@code kv:} in any letter case. A drive of Windows does not match, since it
   * has only one letter.
   */
  private static final Pattern URL_OR_KV_PREFIX = Pattern.compile("(?i)[a-z][a-z0-9+.-]+://|kv:");

  /** Matches HOST:PATH, as for scp, tar and rclone, but not the colon of a time such as 10:30. */
  private static final Pattern HOST_AND_PATH =
      Pattern.compile(
          "([\\w.-]+@)?(\\w[\\w.-]+|\\[[0-9a-fA-F:]+]):(?!(?<=[0-9]:)[0-5][0-9](?![0-9]))");

  static boolean looksRemote(String argument) {
    return URL_OR_KV_PREFIX.matcher(argument).lookingAt();
  }

  @Override
  public Path convert(String argument) {
    if (argument.isEmpty()) {
      throw new TypeConversionException("An argument is empty. Write . for the current folder.");
    }
    if (looksRemote(argument)
        || (HOST_AND_PATH.matcher(argument).lookingAt() && !isFile(argument))) {
      throw new TypeConversionException(
          ClientCommand.printable(argument)
              + " is not a local path. Write kv:KEY for the store of KITTEN_URL, or begin a"
              + " local name with ./");
    }
    try {
      return files.getPath(argument);
    } catch (InvalidPathException e) {
      throw new TypeConversionException(
          ClientCommand.printable(argument) + " cannot be a path: " + e.getReason() + ".");
    }
  }

  private boolean isFile(String name) {
    try {
      return Files.isRegularFile(files.getPath(name));
    } catch (InvalidPathException e) {
      return false;
    }
  }
}
